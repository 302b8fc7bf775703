using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// A client connection that sends each request to a random live silo, and retries until one responds.
/// </summary>
public sealed class SimulatedFront(Simulation simulation, Node client) : ICampaignFront
{
    private World World => simulation.World;

    public Task<SubmitAnswer> Submit(CampaignSubmission submission, Caller caller) =>
        Call(f => f.Submit(submission, caller));

    public Task<int> WriteTable(TableChunk chunk, Caller caller) => Call(f => f.WriteTable(chunk, caller));

    public Task<TableChunk> ReadTable(string hash, int offset, string? campaign, Caller caller) =>
        Call(f => f.ReadTable(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> List(Caller caller) => Call(f => f.List(caller));

    public Task<CampaignStatus> Status(string campaign, Caller caller) => Call(f => f.Status(campaign, caller));

    public Task<CampaignSubmission> Submission(string campaign, Caller caller) =>
        Call(f => f.Submission(campaign, caller));

    public Task<ShardPage> Results(string campaign, int shard, long from, Caller caller) =>
        Call(f => f.Results(campaign, shard, from, caller));

    public Task<LogPage> Log(string campaign, long from, Caller caller) => Call(f => f.Log(campaign, from, caller));

    public Task<CampaignStatus> Cancel(string campaign, string reason, Caller caller) =>
        Call(f => f.Cancel(campaign, reason, caller));

    public Task<CampaignStatus> Retry(string campaign, Caller caller) => Call(f => f.Retry(campaign, caller));

    public Task Remove(string campaign, Caller caller) => Call(async f =>
    {
        await f.Remove(campaign, caller);
        return true;
    });

    public Task<ClusterStatus> Cluster(Caller caller) => Call(f => f.Cluster(caller));

    public Task Drain(string silo, Caller caller) => Call(async f =>
    {
        await f.Drain(silo, caller);
        return true;
    });

    public Task<CheckJob> SubmitCheck(CheckQuestion request, Caller caller) =>
        Call(f => f.SubmitCheck(request, caller));

    public Task<CheckJob> PollCheck(string check, Caller caller) => Call(f => f.PollCheck(check, caller));

    public Task<CheckJob[]> ListChecks(Caller caller) => Call(f => f.ListChecks(caller));

    public Task<CheckJob> CancelCheck(string check, string reason, Caller caller) =>
        Call(f => f.CancelCheck(check, reason, caller));

    private async Task<T> Call<T>(Func<ICampaignFront, Task<T>> call)
    {
        while (true)
        {
            try
            {
                if (simulation.Up is { Count: > 0 } up)
                {
                    return await CallOnce(up[World.Random.Next(up.Count)], call);
                }
            }
            catch (Exception e) when (e is TimeoutException or GridException { Code: "STORE_DOWN" })
            {
                World.Say(client, e.Message);
            }

            await client.Spend(World.Between(0.1, 1));
        }
    }

    private Task<T> CallOnce<T>(SimulatedSilo silo, Func<ICampaignFront, Task<T>> call)
    {
        var response = new TaskCompletionSource<T>();
        World.Schedule(silo.Node, World.Between(0.0005, 0.005), () => Forward());
        World.Schedule(client, TimeSpan.FromSeconds(10), () => response.TrySetException(
            new TimeoutException($"{silo.Node.Name} does not respond")));
        return response.Task;

        async void Forward()
        {
            try
            {
                var result = await call(silo.Front);
                World.Schedule(client, World.Between(0.0005, 0.005), () => response.TrySetResult(result));
            }
            catch (Exception e)
            {
                World.Schedule(client, World.Between(0.0005, 0.005), () => response.TrySetException(e));
            }
        }
    }
}
