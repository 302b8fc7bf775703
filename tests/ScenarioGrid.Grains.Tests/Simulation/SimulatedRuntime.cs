using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Scheduling;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>One silo's replacement for Orleans. Its calls to other silos suffer the faults of the network.</summary>
internal sealed class SimulatedRuntime(Simulation simulation, SimulatedSilo silo) : IClusterRuntime
{
    private readonly LinkedList<(Node Target, Action Fail)> _recentCalls = [];

    /// <summary>The cache of the directory. A stale entry keeps a second activation in use.</summary>
    public Dictionary<string, SimulatedSilo> Routes { get; } = [];

    public IReadOnlyList<string> ActiveSilos => simulation.Membership.Members.ConvertAll(member => member.Node.Name);

    private EventLoop Loop => simulation.Loop;

    private InvariantChecker Checker => simulation.Store.Checker;

    public bool IsDead(string name) => simulation.Membership.IsDead(name);

    public Task<SiloReport> GetReportAsync(string name)
    {
        var target = simulation.Membership.Members.Single(member => member.Node.Name == name);
        return Call(target.Node, timeoutSeconds: 2, () => Task.FromResult(target.GetReport()));
    }

    public TResult CallCoordinator<TResult>(string key, Func<ICampaignGrain, TResult> call)
        where TResult : Task => call(new CampaignReference(this, key));

    public IScenarioGrain GetScenario(string key) => silo.CreateScenario();

    public Task<T> RunOutsideGrainAsync<T>(Func<Task<T>> work) => work();

    /// <summary>Fails the outstanding calls to a silo, as Orleans does when it learns of the silo's death.</summary>
    public void FailCallsTo(Node dead) =>
        _recentCalls.Where(call => call.Target == dead).ToList().ForEach(call => call.Fail());

    private async Task<T> CallGrain<T>(string key, Func<CampaignCoordinator, string, Task<T>> call, int bytes = 0)
    {
        if (bytes > MessageSize.BatchBytes)
        {
            Loop.ReportViolation($"a message carries {bytes} bytes of results");
        }

        if (!Routes.TryGetValue(key, out var host) || IsDead(host.Node.Name))
        {
            host = simulation.Membership.Locate(key, silo);
            Routes[key] = host;
        }

        try
        {
            return await Call(host.Node, timeoutSeconds: 5, () => call(host.Activate(key), host.Node.Name));
        }
        catch (Exception)
        {
            Routes.Remove(key);
            throw;
        }
    }

    private Task<T> Call<T>(Node target, double timeoutSeconds, Func<Task<T>> request)
    {
        var response = new TaskCompletionSource<T>();
        var rates = target == silo.Node ? LinkFaults.None : simulation.Links;
        for (var copies = Loop.Chance(rates.Duplicated) ? 2 : 1; copies > 0; copies--)
        {
            Send(silo.Node, target, rates.RequestLost, () => _ = Serve());
        }

        var call = _recentCalls.AddLast((target, Fail));
        Loop.Schedule(silo.Node, TimeSpan.FromSeconds(timeoutSeconds), () =>
        {
            _recentCalls.Remove(call);
            Fail();
        });
        return response.Task;

        void Fail()
        {
            if (!response.Task.IsCompleted)
            {
                response.SetException(new TimeoutException($"{target.Name} does not respond"));
            }
        }

        void Send(Node from, Node to, double lossRate, Action arrive)
        {
            if (!from.Unreachable.Contains(to) && !Loop.Chance(lossRate))
            {
                Loop.Schedule(to, rates.DrawLatency(Loop), arrive);
            }
        }

        async Task Serve()
        {
            try
            {
                var result = await request();
                Send(target, silo.Node, rates.ResponseLost, () => response.TrySetResult(result));
            }
            catch (Exception e)
            {
                Send(target, silo.Node, rates.ResponseLost, () => response.TrySetException(e));
            }
        }
    }

    private sealed class CampaignReference(SimulatedRuntime runtime, string key) : ICampaignGrain
    {
        public Task<TakeResponse> Take(TakeRequest request) => runtime.CallGrain(key, async (coordinator, host) =>
        {
            // Each delivery of a message is a separate object.
            var response = await coordinator.TakeAsync(request with { });
            var caseBytes = response.Assignments.Concat(request.Held).Sum(assignment => assignment.Case?.Length);
            if (caseBytes > MessageSize.BatchBytes)
            {
                runtime.Loop.ReportViolation($"a request and its response carry {caseBytes} bytes of cases");
            }

            foreach (var granted in response.Assignments)
            {
                runtime.Checker.RecordGrant(key, request.Silo, granted);
                runtime.Loop.Trace(null, $"{host} gives {request.Silo} cells {string.Join(',', granted.Cells)}");
            }

            return response;
        });

        public Task Report(string silo, TaskOutcome[] outcomes) => runtime.CallGrain(key, async (coordinator, _) =>
        {
            await coordinator.ReportAsync(silo, outcomes);
            return true;
        }, outcomes.Sum(outcome => outcome.Result.Length));

        public Task Upload(string silo, int offset, byte[] part) => runtime.CallGrain(key, (coordinator, _) =>
        {
            coordinator.Upload(silo, offset, part);
            return Task.FromResult(true);
        }, part.Length);
    }
}
