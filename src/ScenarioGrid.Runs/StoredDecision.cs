using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The stored evidence for the decision of a run. It lets a run be shown without simulating.</summary>
public static class StoredDecision
{
    private const string FileName = "decision.bin";

    /// <summary>Reads the evidence for the results with the given hash.</summary>
    /// <returns>The evidence, or <see cref="DecisionEvidence.Pending"/>, which makes the run incomplete.</returns>
    public static DecisionEvidence ReadOrPending(RunFolder folder, string resultHash) =>
        Read(folder, resultHash) ?? DecisionEvidence.Pending;

    /// <summary>Returns true if a run has intact evidence for the results with the given hash.</summary>
    public static bool Exists(RunFolder folder, string resultHash) =>
        DecisionFormat.IsIntact(ReadBytes(folder), resultHash);

    /// <summary>Returns true if a run has completed, but its evidence is missing or damaged.</summary>
    public static bool IsLost(RunFolder folder) =>
        folder.Manifest is { IsFinished: true, ResultHash: var hash } && !Exists(folder, hash ?? "");

    /// <summary>Returns true if the run at a path has lost its evidence. It does not load the results.</summary>
    public static bool IsLost(string path, RunManifest manifest)
    {
        if (!manifest.IsFinished)
        {
            return false;
        }

        var bytes = ChecksummedFile.Read(Path.Combine(path, FileName), manifest.InputHash);
        return !DecisionFormat.IsIntact(bytes ?? [], manifest.ResultHash ?? "");
    }

    /// <summary>Returns the shortlist of a run, combined with its evidence.</summary>
    public static DecisionState GetState(RunFolder folder) =>
        folder.Digest.Decision.GetState(ReadOrPending(folder, folder.ResultHash));

    /// <summary>Returns the campaign of a run, with the cells that the decision added if the cell is one of them.
    /// </summary>
    public static Campaign GetCampaign(RunFolder folder, long cell) => cell < folder.Grid.Count
        ? folder.Campaign
        : DecisionState.AddCells(folder.Campaign, ReadOrPending(folder, folder.ResultHash).ExtraCells);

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
        DecisionFormat.Read(ReadBytes(folder), resultHash);

    /// <summary>Returns true if evidence is valid for a completed run, and differs from the stored evidence.</summary>
    public static bool IsSupersededBy(RunFolder folder, byte[] evidence) =>
        !evidence.AsSpan().SequenceEqual(ReadBytes(folder))
        && folder.Manifest.ResultHash is { } resultHash && DecisionFormat.IsIntact(evidence, resultHash);

    private static byte[] ReadBytes(RunFolder folder) => folder.DecisionBytes ?? GetFile(folder).Read() ?? [];

    private static ChecksummedFile GetFile(RunFolder folder) => new(folder, FileName, folder.Manifest.InputHash);
}
