using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <inheritdoc cref="ICheckGrain"/>
[CollectionAgeLimit(Minutes = 6)]
[GrainType("check")]
internal sealed class CheckGrain(CheckRepository checks, CheckRunner runner) : Grain, ICheckGrain, IDisposable
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new();
    private Task? _run;
    private ExplorationProgress _progress;

    public async Task<CheckStatus> Poll(string check)
    {
        if (_run is null && await FindRunningAsync(check) is { } record)
        {
            _run = RunAsync(record);
            this.RegisterGrainTimer(() => StopIfEndedAsync(check), WatchInterval, WatchInterval);
        }

        return CheckStatus.From(_progress);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
    }

    private async Task RunAsync(CheckRecord record)
    {
        try
        {
            await runner.RunAsync(record, progress => _progress = progress, _stop.Token);
        }
        catch (Exception e) when (e is OperationCanceledException or StoreException)
        {
            // If the store still shows the check as running, the next poll starts it in a new activation.
        }
    }

    /// <summary>Deactivates the grain, which stops the exploration, once there is nothing left to run.</summary>
    private async Task StopIfEndedAsync(string check)
    {
        try
        {
            if (_run is { IsCompleted: true } || await FindRunningAsync(check) is null)
            {
                DeactivateOnIdle();
            }
        }
        catch (StoreException)
        {
            // The check continues while the store is unavailable.
        }
    }

    private async Task<CheckRecord?> FindRunningAsync(string check)
    {
        var record = await checks.FindAsync(check);
        return record is { IsRunning: true } && record.Attempt.ToString("N") == this.GetPrimaryKeyString()
            ? record
            : null;
    }
}
