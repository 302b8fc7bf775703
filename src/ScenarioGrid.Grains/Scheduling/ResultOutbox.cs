using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The outcomes of one silo's tasks, which are kept until their coordinator has stored them.</summary>
/// <param name="key">The key of the coordinator.</param>
/// <param name="services">The silo's services.</param>
/// <param name="closed">Is cancelled when the outcomes are no longer needed.</param>
internal sealed class ResultOutbox(string key, WorkerServices services, CancellationToken closed)
{
    private const int MaxOutcomes = 4096;

    /// <summary>The interval for the results of unfinished assignments, and for repeating a failed call.</summary>
    private static readonly TimeSpan SendInterval = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private readonly WakeSignal _wake = new(services.Time);
    private List<TaskOutcome> _unsent = [];
    private TaskCompletionSource _stored = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Adds an outcome to the next report.</summary>
    public void Add(TaskOutcome outcome)
    {
        lock (_lock)
        {
            _unsent.Add(outcome);
        }
    }

    /// <summary>Sends the outcomes now. The task completes when they are stored or the outbox is closed.</summary>
    public Task FlushAsync()
    {
        lock (_lock)
        {
            _wake.Set();
            return _stored.Task;
        }
    }

    /// <summary>Sends reports, one at a time, until the outbox is closed.</summary>
    public async Task RunAsync()
    {
        while (!closed.IsCancellationRequested)
        {
            await _wake.WaitAsync(SendInterval, closed);
            var outcomes = _unsent;
            var stored = _stored;
            lock (_lock)
            {
                _unsent = [];
                _stored = new(TaskCreationOptions.RunContinuationsAsynchronously);
            }

            foreach (var message in Divide(outcomes))
            {
                while (!closed.IsCancellationRequested && !await TrySendAsync(message))
                {
                    await services.PauseAsync(SendInterval, closed);
                }
            }

            stored.SetResult();
        }

        _stored.SetResult();
    }

    /// <summary>Divides outcomes into messages. A result that is too large for one is alone in its message.</summary>
    private static IEnumerable<TaskOutcome[]> Divide(List<TaskOutcome> outcomes)
    {
        for (var first = 0; first < outcomes.Count;)
        {
            var message = MessageSize.TakeFitting(outcomes.Skip(first).Take(MaxOutcomes), item => item.Result.Length);
            first += message.Length;
            yield return message;
        }
    }

    private async Task<bool> TrySendAsync(TaskOutcome[] message)
    {
        var silo = services.Silo.Name;
        try
        {
            if (message is [{ Result.Length: > MessageSize.BatchBytes } large])
            {
                foreach (var (index, part) in large.Result.Chunk(MessageSize.BatchBytes).Index())
                {
                    var offset = index * MessageSize.BatchBytes;
                    await services.Runtime.CallCoordinator(key, grain => grain.Upload(silo, offset, part));
                }

                message = [large with { Result = [], UploadHash = PackedResults.ComputeHash(large.Result) }];
            }

            await services.Runtime.CallCoordinator(key, grain => grain.Report(silo, message));
            GridMeter.Tasks.Add(message.Count(outcome => outcome is { Failure: null, IsHandedBack: false }));
            return true;
        }
        catch (Exception e)
        {
            services.Log.LogDebug("results of {Campaign} were not stored yet: {Problem}", key, e.Message);
            return false;
        }
    }
}
