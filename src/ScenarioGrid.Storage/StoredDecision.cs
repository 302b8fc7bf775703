using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The stored evidence for the decision of a run. It lets a run be shown without simulating.</summary>
public static class StoredDecision
{
    private const string FileName = "decision.bin";

    /// <summary>
    /// Returns the evidence of a run. Evidence that is missing or damaged, or belongs to other results, is gathered
    /// again. It is stored if this process may write the run.
    /// </summary>
    /// <param name="folder">The run.</param>
    /// <param name="resultHash">The hash of the run's results.</param>
    /// <param name="options">The number of workers and the cancellation token, or null for the defaults.</param>
    /// <returns>The evidence. It is empty if results are missing or another process is still computing the run.
    /// </returns>
    public static DecisionEvidence GetOrCompute(RunFolder folder, string resultHash, ParallelOptions? options = null)
    {
        options ??= new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        var runner = new LocalCaseRunner(folder.Campaign, options) { Work = folder.Work };
        return GetOrCompute(folder, resultHash, runner, options.CancellationToken);
    }

    /// <summary>Returns the evidence of a run. If it must be gathered, the runner simulates the missing cases.
    /// </summary>
    /// <param name="folder">The run.</param>
    /// <param name="resultHash">The hash of the run's results.</param>
    /// <param name="runner">The executor of the cases that no interrupted attempt has finished.</param>
    /// <param name="stop">Cancels the process between its steps.</param>
    public static DecisionEvidence GetOrCompute(
        RunFolder folder, string resultHash, ICaseRunner runner, CancellationToken stop)
    {
        if (folder.Count < folder.Grid.Count)
        {
            return DecisionEvidence.Pending;
        }

        if (Read(folder, resultHash) is { } stored)
        {
            return stored;
        }

        var isLeftToCluster = folder.Manifest is { Cluster: not null, State: "interrupted" or "cancelled" };
        if (isLeftToCluster || (!folder.HasLock && !folder.Manifest.IsFinished))
        {
            return DecisionEvidence.Pending;
        }

        DecisionEvidence evidence;
        using (var cases = new StoredCaseRunner(folder, runner))
        {
            var decision = SweepDecision.Create(folder.Campaign, folder.Read());
            evidence = decision.GatherEvidence(cases, forReport: true, stop);
        }

        Save(folder, DecisionFormat.Write(evidence, resultHash));
        return evidence;
    }

    /// <summary>Returns the results of a run that is not large, combined with its evidence.</summary>
    public static DecisionState GetState(RunFolder folder)
    {
        var results = folder.Results;
        return new DecisionState(folder.Campaign, results, GetOrCompute(folder, CellResult.Hash(results)));
    }

    /// <summary>Returns the campaign of a run, with the cells that the decision added if the cell is one of them.
    /// </summary>
    public static Campaign GetCampaign(RunFolder folder, long cell) => cell < folder.Grid.Count
        ? folder.Campaign
        : DecisionState.AddCells(folder.Campaign, GetOrCompute(folder, folder.ResultHash).ExtraCells);

    /// <summary>Keeps evidence in the <see cref="DecisionFormat"/>, and stores it if this process may write the run.
    /// </summary>
    public static void Save(RunFolder folder, byte[] evidence)
    {
        folder.DecisionBytes = evidence;
        if (folder.HasLock)
        {
            GetFile(folder).Write(evidence);
            StoredCaseRunner.Delete(folder);
        }
    }

    /// <summary>Reads the evidence for the results with the given hash. Returns null if it is missing or damaged.
    /// </summary>
    public static DecisionEvidence? Read(RunFolder folder, string resultHash) =>
        (folder.DecisionBytes ?? GetFile(folder).Read()) is { } bytes ? DecisionFormat.Read(bytes, resultHash) : null;

    /// <summary>Returns true if evidence is valid for a completed run, and differs from the stored evidence.</summary>
    public static bool IsSupersededBy(RunFolder folder, byte[] evidence) =>
        !evidence.AsSpan().SequenceEqual(folder.DecisionBytes ?? GetFile(folder).Read())
        && folder.Manifest.ResultHash is { } resultHash && DecisionFormat.Read(evidence, resultHash) is not null;

    private static ChecksummedFile GetFile(RunFolder folder) => new(folder, FileName, folder.Manifest.InputHash);
}
