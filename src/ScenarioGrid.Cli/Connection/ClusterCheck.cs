using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Cli.Connection;

/// <summary>Runs a model check on a cluster.</summary>
/// <param name="link">The cluster.</param>
/// <param name="catalog">The catalog of this process.</param>
/// <param name="terminal">Receives the check's id and warnings.</param>
internal sealed class ClusterCheck(ClusterConnection link, ComponentCatalog catalog, Terminal terminal)
{
    /// <summary>
    /// Runs the check on the cluster. If a silo had too little memory to decide a leads-to property ("A is always
    /// eventually followed by B"), that property is then decided in this process.
    /// </summary>
    /// <param name="model">The model, compiled from the request.</param>
    /// <param name="request">The model's text and constants.</param>
    /// <param name="progress">Receives the counts after each poll.</param>
    /// <param name="stop">Stops waiting and cancels the check.</param>
    /// <returns>The outcome, and the time that the cluster needed.</returns>
    /// <exception cref="GridException">The check was rejected, failed or was cancelled.</exception>
    public async Task<(CheckOutcome Outcome, TimeSpan Time)> RunAsync(
        CheckModel model, CheckRequest request, Action<ExplorationProgress> progress, CancellationToken stop)
    {
        var client = link.Client;
        var job = await client.SubmitCheckAsync(request);
        terminal.WriteMessage($"{job.Id} is running at {link.Address}");
        try
        {
            job = await client.FollowCheckAsync(job.Id, status => progress(status.ToProgress()), stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            await CancelAsync(job.Id);
            throw;
        }

        if (job.Engine != ClusterVersion.Compute(catalog))
        {
            terminal.WriteMessage(
                $"{job.Id} was computed by engine {job.Engine}; this is {ClusterVersion.Compute(catalog)}");
        }

        var result = job.Status!;
        var outcome = await RunCompletion.RunCancellableAsync(
            () => LivenessChecker.Decide(model, result.ToOutcome()!, stop: stop), stop);
        return (outcome, TimeSpan.FromSeconds(result.Seconds));
    }

    private async Task CancelAsync(string check)
    {
        try
        {
            await link.CleanupClient.CancelCheckAsync(check, "interrupted");
        }
        catch (Exception e) when (e is GridException or CommandException or ClusterConnectionException)
        {
            terminal.WriteMessage($"could not cancel {check} ({e.Message}); it stops by itself within five minutes");
        }
    }
}
