using System.Diagnostics;
using System.Text;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Search;

/// <summary>
/// Runs the rounds of a search. A round is a batch of cells that the search evaluates before it chooses the next batch.
/// Each round is submitted, collected and verified as a campaign of its own.
/// </summary>
/// <remarks>
/// <para>All rounds must come from one engine version, and none may be disputed or cancelled. Otherwise the search
/// stops without a result, because its later rounds would be chosen from results that may be wrong.</para>
/// <para>Each round has a run folder below <see cref="FolderName"/> until the search succeeds, so that the same command
/// resumes an interrupted search.</para>
/// </remarks>
/// <param name="grid">The grid that computes the rounds.</param>
/// <param name="root">The folder that contains all runs.</param>
/// <param name="blockPaths">The number of paths stepped together.</param>
/// <param name="terminal">Receives progress and notes.</param>
internal sealed class SearchRounds(SearchGrid grid, string root, int blockPaths, Terminal terminal) : IAsyncDisposable
{
    /// <summary>Name of the hidden folder, in the folder of runs, that contains the rounds of searches.</summary>
    public const string FolderName = ".searches";

    /// <summary>Maximum number of times that a search runs before the cluster is considered unreliable.</summary>
    private const int MaxPasses = 4;

    private readonly CampaignClient _client = grid.Cluster.Client;
    private readonly string _roundsPath = Path.GetFullPath(Path.Combine(root, FolderName));
    private readonly Dictionary<string, RunFolder> _folders = new(StringComparer.Ordinal);

    /// <summary>
    /// Ids of the rounds that this process has submitted, or tried to. All other rounds were loaded from the folders of
    /// an earlier attempt.
    /// </summary>
    private readonly List<string> _submitted = [];

    /// <summary>Ids of the rounds in which simulations follow the sweep.</summary>
    private readonly HashSet<string> _withEvidence = new(StringComparer.Ordinal);

    private bool _hasSeenFaultySilo;
    private bool _hasMixedEngines;
    private bool _isDisputed;
    private bool _hasSucceeded;

    /// <summary>The work of the rounds submitted so far, as the number of ticks on all their paths.</summary>
    public long PathTicks { get; private set; }

    /// <summary>Version of the engine that computed all rounds; null before the first round.</summary>
    public string? Engine { get; private set; }

    /// <summary>Origin of a run that is assembled from the rounds; null for a search in this process.</summary>
    public RunOrigin? Origin => Engine is not null && grid.Embedded is null
        ? new RunOrigin(grid.Cluster.Address, Engine, CanBeFetched: false)
        : null;

    /// <summary>Runs a search, and runs it again if a cluster corrects results that the search has used.</summary>
    /// <param name="search">The search, which receives the runner of its rounds. It must depend only on the results of
    /// its rounds.</param>
    /// <param name="stop">Stops the search.</param>
    /// <exception cref="CommandException">A round is disputed or cancelled, or the engine changed.</exception>
    public async Task<T> SearchAsync<T>(Func<RoundRunner, Task<T>> search, CancellationToken stop)
    {
        for (var pass = 0; pass < MaxPasses; pass++)
        {
            var found = await search((campaign, cells, phase) => RunCellsAsync(campaign, cells, phase, stop));
            if (grid.Embedded is not null || await ConfirmRoundsAsync(stop))
            {
                return found;
            }

            terminal.WriteMessage("the cluster corrected results of a faulty silo; repeating the search");
        }

        _isDisputed = true;
        throw new CommandException(ExitCode.Failed, FormattableString.Invariant(
            $"DISPUTED: {grid.Cluster.Address} changed the results of this search {MaxPasses} times; ")
            + "ask its operator to check the silos");
    }

    /// <summary>Returns the runner of the simulations that follow rounds, or null if there is no cluster.</summary>
    public FollowUpRunner? GetFollowUpRunner(CancellationToken stop) => grid.Embedded is not null
        ? null
        : async (campaign, cells, followUp) =>
            ReadEvidence(await RunAsync(campaign.WithOnlyCells(cells), followUp, "challenging the result", stop))!;

    /// <summary>Has the cluster, if there is one, gather the evidence for the decision of a campaign.</summary>
    public Task DecideOnClusterAsync(Campaign campaign, CancellationToken stop) =>
        grid.Embedded is null ? RunAsync(campaign, followUp: null, "deciding", stop) : Task.CompletedTask;

    /// <summary>Stores any evidence from <see cref="DecideOnClusterAsync"/> in a run of the same campaign.</summary>
    /// <exception cref="CommandException">The evidence belongs to other results.</exception>
    public void CopyDecisionTo(RunFolder run)
    {
        if (!_folders.TryGetValue(ComputeId(run.Campaign, followUp: null), out var round))
        {
            return;
        }

        if (round.ResultHash != run.ResultHash || ReadEvidence(round) is not { } evidence)
        {
            _isDisputed = true;
            throw new CommandException(ExitCode.Failed, $"DISPUTED: the results of {round.Id} differ from those of "
                + $"earlier rounds; ask the operator of {grid.Cluster.Address} to check the silos");
        }

        StoredDecision.Save(run, DecisionFormat.Write(evidence, run.ResultHash));
    }

    /// <summary>The evidence may use the cell numbers of the whole sweep, so only the search may read it.</summary>
    private static string GetEvidenceKey(RunFolder round) => round.Id + round.ResultHash;

    private static DecisionEvidence? ReadEvidence(RunFolder round) => StoredDecision.Read(round, GetEvidenceKey(round));

    /// <summary>Runs some cells of a campaign as a round, and returns their results in the same order.</summary>
    private async Task<IReadOnlyList<CellResult>> RunCellsAsync(
        Campaign campaign, IReadOnlyList<long> cells, SearchPhase phase, CancellationToken stop)
    {
        // A round that is known to have the final cells is decided at once, so that they are computed only once.
        var isFinal = phase == SearchPhase.WholeGrid && !RobustSearch.MayAddStressCases(campaign);
        var followUp = isFinal && grid.Embedded is null ? null : FollowUp.None;
        var folder = await RunAsync(campaign.WithOnlyCells(cells), followUp, SearchPhaseText.GetLabel(phase), stop);
        return [.. folder.Read().Select(result => result with { Cell = cells[(int)result.Cell] })];
    }

    /// <summary>Runs one round unless it was run before, and returns its folder.</summary>
    /// <param name="round">The campaign, restricted to the round's cells.</param>
    /// <param name="followUp">The work that follows the sweep, or null for the decision.</param>
    /// <param name="purpose">Description of the round for the progress output.</param>
    /// <param name="stop">Stops the round. Results that have arrived are kept.</param>
    /// <exception cref="CommandException">The round is disputed or cancelled, or the engine changed.</exception>
    private async Task<RunFolder> RunAsync(Campaign round, string? followUp, string purpose, CancellationToken stop)
    {
        var id = ComputeId(round, followUp);
        if (followUp != FollowUp.None)
        {
            _withEvidence.Add(id);
        }

        if (!_folders.ContainsKey(id) && !await TryLoadAsync(id))
        {
            terminal.WriteMessage(
                FormattableString.Invariant(
                    $"{purpose}: {round.Sweep.Only!.Count} configurations x {round.PathsText} paths"));
            await SubmitAsync(id, round, followUp);
            var status = await CollectAsync(id, purpose, stop);
            PathTicks += status.PathTicks;
            if (status.Failed > 0)
            {
                terminal.WriteMessage(FormattableString.Invariant($"{purpose}: {status.Failed} configurations failed"));
            }
        }

        return _folders[id];
    }

    /// <summary>Marks the search as successful, so that its rounds are deleted on disposal.</summary>
    public void MarkSucceeded() => _hasSucceeded = true;

    /// <summary>Removes the rounds from the cluster, unless they are evidence of a dispute.</summary>
    public async ValueTask DisposeAsync()
    {
        var mayBeResumed = !_hasSucceeded && !_hasMixedEngines && !_hasSeenFaultySilo;
        foreach (var id in _folders.Keys.ToList())
        {
            if (_isDisputed || mayBeResumed)
            {
                _folders[id].Dispose();
            }
            else
            {
                DeleteFolder(id);
            }
        }

        try
        {
            Directory.Delete(_roundsPath, recursive: false);
        }
        catch (IOException)
        {
            // The folder was never created, or it contains the rounds of an unfinished search.
        }

        if (grid.Embedded is null && !_isDisputed)
        {
            await RemoveFromClusterAsync();
        }
    }

    /// <summary>Computes the id of a round, which is also the name of its folder.</summary>
    /// <remarks>The id is the same whenever this search is started here. It differs from the ids of searches on other
    /// machines or in other folders, so a search never removes a campaign that it did not submit.</remarks>
    private string ComputeId(Campaign round, string? followUp)
    {
        var identity = string.Join('\0', Environment.MachineName, _roundsPath, grid.Cluster.Address,
            RunVersion.Compute(grid.Cluster.Catalog), blockPaths, followUp, round.Text);
        return "search-" + RunFolder.ComputeInputHash(Encoding.UTF8.GetBytes(identity))[..16];
    }

    /// <summary>Opens the folder that an earlier attempt left, and returns true if its results can be used as they
    /// are.</summary>
    private async Task<bool> TryLoadAsync(string id)
    {
        var path = Path.Combine(_roundsPath, id);
        if (!Directory.Exists(path))
        {
            return false;
        }

        var folder = await RunFolder.OpenAsync(path, grid.Cluster.Catalog, repair: true);
        var isComplete = folder.Manifest is { State: "completed", DisputedCells: 0 }
            && folder.Count == folder.Grid.Count && (!_withEvidence.Contains(id) || ReadEvidence(folder) is not null);
        folder.Resume(DateTime.UtcNow);
        _folders.Add(id, folder);

        // A round that the cluster still has is collected again, because the cluster can audit and correct it.
        if (!isComplete || await _client.FindAsync(id) is not null)
        {
            return false;
        }

        folder.End("completed", seconds: 0);
        PinEngine(folder.Manifest.Engine);
        return true;
    }

    /// <summary>Submits a round and prepares its folder.</summary>
    private async Task SubmitAsync(string id, Campaign round, string? followUp)
    {
        if (grid.Embedded is { } embedded && _folders.TryGetValue(id, out var partial))
        {
            await embedded.RestoreAsync(id, partial.Grid.Count, partial.Read());
        }

        // The id is recorded first, because a submission can succeed although its response never arrives.
        _submitted.Add(id);
        var submission = new CampaignSubmission(round.Text, blockPaths, Id: id) { FollowUp = followUp };
        try
        {
            await _client.SubmitCheckedAsync(submission, round);
        }
        catch (GridException e) when (e.Code == GridErrorCode.Conflict)
        {
            // An earlier attempt left this round behind, and it was cancelled or belongs to another engine.
            await _client.DiscardAsync(id, "replaced by a new attempt of its search");
            await _client.SubmitCheckedAsync(submission, round);
        }

        var status = await _client.GetStatusAsync(id);
        PinEngine(status.Engine);
        if (status.Layout != ResultLayout.ComputeHash(round))
        {
            // A search reads the results of its rounds by position.
            throw new RunFolderException($"LAYOUT_CHANGED: {grid.Cluster.Address} computes other measures than this "
                + $"version expects. Search with its version, {status.Engine}");
        }

        if (_folders.TryGetValue(id, out var earlier) && earlier.Manifest.Engine != status.Engine)
        {
            DeleteFolder(id);
        }

        if (!_folders.ContainsKey(id))
        {
            var origin = grid.Embedded is null ? grid.Cluster.GetOrigin(status) : null;
            _folders.Add(id, RunFolder.Create(_roundsPath, id, round, blockPaths, DateTime.UtcNow, origin));
        }
    }

    private void PinEngine(string engine)
    {
        Engine ??= engine;
        if (engine != Engine)
        {
            _hasMixedEngines = true;
            throw new CommandException(ExitCode.Failed,
                $"ENGINE_CHANGED: this search started on engine {Engine}, and {grid.Cluster.Address} now uses "
                + $"{engine}. Its rounds are discarded; run the command again when the upgrade has finished");
        }
    }

    /// <summary>Collects a round into its folder, and stops the search unless the results are undisputed.</summary>
    private async Task<CampaignStatus> CollectAsync(string id, string purpose, CancellationToken stop)
    {
        var progress = new ClusterProgress(terminal);
        var clock = Stopwatch.StartNew();
        Task ShowAsync(CampaignStatus current)
        {
            _hasSeenFaultySilo |= current.Counts.GetValueOrDefault(CounterNames.Conflicts) > 0;
            progress.ReportProblem(current);
            var seconds = clock.Elapsed.TotalSeconds * (current.Cells - current.Done) / Math.Max(1, current.Done);
            var eta = current.Done == 0 ? "" : $"  ETA {Terminal.FormatDuration(seconds)}";
            var text = FormattableString.Invariant($"{purpose}: {current.Done} of {current.Cells} configurations{eta}");
            terminal.ShowProgress(
                new ProgressUpdate(ProgressPhase.Search, text, current.Done, current.Cells) { Step = id });
            return Task.CompletedTask;
        }

        var status = await new RemoteRun(grid.Cluster, _folders[id]).FollowWithoutReportAsync(ShowAsync, stop);
        terminal.HideProgress();
        if (status.DisputedCells > 0)
        {
            _isDisputed = true;
            throw new CommandException(ExitCode.Failed,
                $"DISPUTED: silos disagree on results of round {id}, so the search has no result. Its rounds are kept "
                + $"at {grid.Cluster.Address} and in {_roundsPath}. Before you run this command again, have a third "
                + $"silo decide with: {ShellCommand.Format(["retry", id, "--cluster", grid.Cluster.Address])}");
        }

        if (status.State != CampaignState.Completed)
        {
            throw new CommandException(ExitCode.Failed, $"{id} was cancelled: {status.Reason}");
        }

        if (_withEvidence.Contains(id))
        {
            await FetchEvidenceAsync(_folders[id]);
        }

        return status;
    }

    private async Task FetchEvidenceAsync(RunFolder round)
    {
        var bytes = await grid.Cluster.Service.GetDecisionAsync(round.Id, grid.Cluster.Caller);
        var evidence = DecisionFormat.Read(bytes, round.ResultHash)
            ?? throw new CommandException(ExitCode.Failed, $"the evidence of round {round.Id} is missing, damaged or "
                + "from another version; run this command again with the version of the cluster");
        StoredDecision.Save(round, DecisionFormat.Write(evidence, GetEvidenceKey(round)));
    }

    /// <summary>Has the cluster audit every round again, and returns true if the search used only valid
    /// results.</summary>
    /// <remarks>A cluster recomputes the results of a faulty silo only in campaigns that are running. A silo that is
    /// found faulty late in a search may have contributed to rounds that had already completed.</remarks>
    private async Task<bool> ConfirmRoundsAsync(CancellationToken stop)
    {
        var hasChanged = false;
        foreach (var id in _submitted)
        {
            var hashBefore = HashRound(id);
            await grid.Cluster.Service.RetryAsync(id, grid.Cluster.Caller);
            await CollectAsync(id, "auditing the rounds", stop);
            hasChanged |= HashRound(id) != hashBefore;
            _hasSeenFaultySilo |= hasChanged;
        }

        // Rounds from an earlier attempt are no longer on the cluster, so they can only be computed again.
        string[] suspectRounds = _hasSeenFaultySilo ? [.. _folders.Keys.Except(_submitted)] : [];
        Array.ForEach(suspectRounds, DeleteFolder);
        return !hasChanged && suspectRounds.Length == 0;
    }

    /// <summary>Hashes a round without its failed cells, whose error text may differ after a retry.</summary>
    private string HashRound(string id)
    {
        var cells = CellResult.Hash(_folders[id].Read().Where(r => r.Error is null));
        var evidence = ReadEvidence(_folders[id]) ?? DecisionEvidence.None;
        return RunFolder.ComputeInputHash(DecisionFormat.Write(evidence, cells));
    }

    private void DeleteFolder(string id)
    {
        var folder = _folders[id];
        _folders.Remove(id);
        folder.Dispose();
        Directory.Delete(folder.FullPath, recursive: true);
    }

    /// <summary>Removes the submitted rounds, the running one first. A failure does not hide the search's own
    /// outcome.</summary>
    private async Task RemoveFromClusterAsync()
    {
        try
        {
            while (_submitted.Count > 0)
            {
                await grid.CleanupClient.DiscardAsync(_submitted[^1], "its search was stopped");
                _submitted.RemoveAt(_submitted.Count - 1);
            }
        }
        catch (Exception e) when (e is GridException or CommandException or ClusterConnectionException)
        {
            terminal.WriteMessage($"could not remove the rounds of this search ({e.Message}). "
                + "Run the same command again, or: "
                + ShellCommand.Format(["rm", .. _submitted, "--cluster", grid.Cluster.Address]));
        }
    }
}
