using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>Runs the campaigns of a backtest on a grid, each into a run folder of its own.</summary>
/// <param name="grid">The grid that computes the campaigns.</param>
/// <param name="root">The folder that contains all runs.</param>
/// <param name="blockPaths">The number of paths stepped together.</param>
/// <param name="terminal">Receives progress.</param>
internal sealed class EventRuns(SearchGrid grid, string root, int blockPaths, Terminal terminal)
{
    /// <summary>The number of campaigns that run at once. A cluster allows an owner 8 by default.</summary>
    private const int MaxRunning = 4;

    private readonly CampaignClient _client = grid.Cluster.Client;

    /// <summary>The version of the engine that computed all runs, or null before the first run.</summary>
    public string? Engine { get; private set; }

    /// <summary>Runs campaigns and returns their results in the same order.</summary>
    /// <exception cref="CommandException">A run is incomplete, disputed or from another engine version.</exception>
    public async Task<IReadOnlyList<EventRun>> RunAsync(IReadOnlyList<Campaign> campaigns, CancellationToken stop)
    {
        var runs = new List<EventRun>();
        var running = new Queue<RunFolder>();
        try
        {
            while (runs.Count < campaigns.Count)
            {
                while (running.Count < MaxRunning && runs.Count + running.Count < campaigns.Count)
                {
                    await SubmitAsync(campaigns[runs.Count + running.Count], running);
                }

                terminal.ShowProgress(
                    new ProgressUpdate(ProgressPhase.Backtest, running.Peek().Id, runs.Count, campaigns.Count));
                runs.Add(await CollectAsync(running.Peek(), stop));
                running.Dequeue().Dispose();
            }

            return runs;
        }
        finally
        {
            terminal.HideProgress();
            running.ToList().ForEach(folder => folder.Dispose());
        }
    }

    private async Task SubmitAsync(Campaign campaign, Queue<RunFolder> running)
    {
        var submission = new CampaignSubmission(campaign.Text, blockPaths) { FollowUp = FollowUp.None };
        if (grid.Embedded is not null)
        {
            var local = RunFolder.Create(root, null, campaign, blockPaths, DateTime.UtcNow);
            running.Enqueue(local);
            await _client.SubmitCheckedAsync(submission with { Id = local.Id }, campaign);
            return;
        }

        submission = submission with { Id = SubmissionId.FromContent(submission, campaign) };
        var response = await _client.SubmitCheckedAsync(submission, campaign);
        var folder = await RemoteRun.OpenAsync(grid.Cluster, response.Campaign, root);
        running.Enqueue(folder);
        folder.Continue(DateTime.UtcNow);
    }

    private async Task<EventRun> CollectAsync(RunFolder folder, CancellationToken stop)
    {
        var progress = new ClusterProgress(terminal);
        var status = await new RemoteRun(grid.Cluster, folder).FollowWithoutReportAsync(current =>
        {
            progress.ReportProblem(current);
            return Task.CompletedTask;
        }, stop);
        Engine ??= status.Engine;
        var results = folder.Read().ToList();
        var problem = status switch
        {
            { DisputedCells: > 0 } => $"DISPUTED: silos disagree on its results; run: scenariogrid retry {folder.Id}",
            { State: not CampaignState.Completed } => $"it was cancelled: {status.Reason}",
            _ when status.Engine != Engine => $"ENGINE_CHANGED: it used {status.Engine}, and earlier events {Engine}",
            _ => results.Select(result => result.Error).FirstOrDefault(error => error is not null),
        };
        return problem is null
            ? new EventRun(folder.Id, results)
            : throw new CommandException(ExitCode.Failed, $"{folder.Id} cannot be scored: {problem}");
    }
}
