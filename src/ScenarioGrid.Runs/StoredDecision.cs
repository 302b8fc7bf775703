using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Runs;

/// <summary>The stored evidence for the decision of a run. Replays and the stress map start from it.</summary>
public static class StoredDecision
{
    /// <summary>Returns the evidence of a run, or <see cref="DecisionEvidence.Pending"/> if it has not completed.
    /// </summary>
    /// <exception cref="RunFolderException">The run has completed, and has lost its evidence.</exception>
    public static DecisionEvidence ReadOrPending(RunFolder folder) => IsLost(folder)
        ? throw new RunFolderException($"{folder.Id}: {RunLayout.Evidence} is missing or damaged; {folder.Repair}")
        : Read(folder, folder.ResultHash) ?? DecisionEvidence.Pending;

    /// <summary>Returns true if a run has intact evidence for the results with the given hash.</summary>
    public static bool Exists(RunFolder folder, string resultHash) =>
        DecisionFormat.IsIntact(ReadBytes(folder), resultHash);

    /// <summary>Returns true if a run has completed, but its evidence is missing or damaged.</summary>
    public static bool IsLost(RunFolder folder) =>
        folder.Manifest is { IsFinished: true, ResultHash: var hash } && !Exists(folder, hash ?? "");

    /// <summary>Returns the shortlist of a run, combined with its evidence.</summary>
    /// <exception cref="RunFolderException">The run has completed, and has lost its evidence.</exception>
    public static DecisionState GetState(RunFolder folder) => folder.Digest.Decision.GetState(ReadOrPending(folder));

    /// <summary>Returns the campaign of a run, with the cells that the decision added if the cell is one of them.
    /// </summary>
    public static Campaign GetCampaign(RunFolder folder, long cell) => cell < folder.Grid.Count
        ? folder.Campaign
        : DecisionState.AddCells(folder.Campaign, ReadOrPending(folder).ExtraCells);

    /// <summary>Keeps evidence in the <see cref="DecisionFormat"/>, and stores it if this process may write the run.
    /// </summary>
    public static void Save(RunFolder folder, byte[] evidence)
    {
        folder.DecisionBytes = evidence;
        if (folder.HasLock)
        {
            GetFile(folder).Write(evidence);
            SimulationStore.ClearRun(folder.FullPath);
        }
    }

    /// <summary>Reads the evidence for the results with the given hash. Returns null if it is missing or damaged.
    /// </summary>
    public static DecisionEvidence? Read(RunFolder folder, string resultHash) =>
        DecisionFormat.Read(ReadBytes(folder), resultHash);

    /// <summary>Returns true if evidence of any version is intact and belongs to the results with a hash.</summary>
    public static bool IsIntact(byte[] evidence, string resultHash) =>
        DecisionFormat.IsIntact(evidence, resultHash) || Revisions.FromEvidence(evidence, resultHash) is not null;

    private static byte[] ReadBytes(RunFolder folder) => folder.DecisionBytes ?? GetFile(folder).Read() ?? [];

    private static ChecksummedFile GetFile(RunFolder folder) =>
        new(folder, RunLayout.Evidence, folder.Manifest.InputHash);
}
