namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Annual rates of theft among 125 systems listed on L2BEAT, with their 95 % intervals.</summary>
/// <remarks>Source: the cohort in docs/validation.md.</remarks>
internal static class TheftRecord
{
    public const string Source = "L2BEAT";

    // Four lost quorums in 87 bridge-years.
    public const double QuorumRate = 0.045;
    public const double MinQuorumRate = 0.013;
    public const double MaxQuorumRate = 0.12;

    // Three exploited bugs in 320 system-years.
    public const double BugRate = 0.01;
    public const double MinBugRate = 0.002;
    public const double MaxBugRate = 0.027;
}
