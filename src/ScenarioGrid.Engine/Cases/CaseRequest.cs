using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>A replacement for one input of a campaign.</summary>
/// <param name="Owner">The name of the instance, attack, shock or crisis.</param>
/// <param name="Name">The name of the parameter, or of a field of the schedule such as <c>at</c>.</param>
/// <param name="Value">The value in base units. An attack's severity still multiplies its resources.</param>
public sealed record InputOverride(string Owner, string Name, double Value)
{
    /// <summary>The name that campaign files and <c>--set</c> use, such as "vaults.debt".</summary>
    public string Key => $"{Owner}.{Name}";
}

/// <summary>The one member of a group that takes the group's setting in a case.</summary>
/// <param name="Axis">The index of the group among the axes.</param>
/// <param name="Name">The name of the member's setting, such as "lend-a.oracle".</param>
/// <param name="OthersLevel">The level of the other members.</param>
public sealed record IsolatedMember(int Axis, string Name, double OthersLevel);

/// <summary>A request to simulate one configuration in one case, outside the sweep.</summary>
/// <param name="Settings">
/// The values of the swept axes in base units. For a stress case, the values of the uncertainties follow.
/// </param>
/// <param name="Paths">The number of paths, at least 1.</param>
public sealed record CaseRequest(double[] Settings, int Paths)
{
    /// <summary>A limit of "none" is an infinite value.</summary>
    private static readonly JsonSerializerOptions Format = new()
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new OverrideListConverter() },
    };

    /// <summary>The inputs to replace. They take precedence over <see cref="Settings"/>.</summary>
    public IReadOnlyList<InputOverride> Overrides { get; init; } = [];

    /// <summary>The member that is varied apart from its group, or null.</summary>
    public IsolatedMember? Isolated { get; init; }

    /// <summary>
    /// The number that is added to the campaign's seed. With 0, the case has the same random numbers as the sweep. Any
    /// other value gives independent paths.
    /// </summary>
    public uint SeedOffset { get; init; }

    /// <summary>
    /// True to keep the sweep's time grid even if an override would change it. Cases that differ only in their
    /// overrides then have exactly the same random numbers.
    /// </summary>
    public bool KeepsTimeGrid { get; init; }

    /// <summary>
    /// True if overrides give the case the ticks that its own components need, rather than those that every
    /// configuration needs. It is then built only once, but is not comparable path by path with other settings.
    /// </summary>
    public bool HasOwnTimeGrid { get; init; }

    /// <summary>The continuation of the paths beyond the campaign's horizon, or null.</summary>
    public Continuation? Continuation { get; init; }

    /// <summary>True to compute only the measures that objectives and limits use. The others have no data.</summary>
    public bool MeasuresOnlyCriteria { get; init; }

    /// <summary>True to measure each limited loss that can shrink at its peak.</summary>
    public bool MeasuresPeaks { get; init; }

    /// <summary>True if the peaks of this case will probably be requested next. It changes no result.</summary>
    public bool PrecedesPeaks { get; init; }

    /// <summary>True if the same request without the continuation follows. It changes no result.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool PrecedesShorterCase { get; init; }

    /// <summary>True to leave free credit out of those peaks.</summary>
    public bool OmitsFreeCredit { get; init; }

    /// <summary>
    /// The index of a measure whose lowest values replace the first row of <see cref="CellResult.PathValues"/>, or
    /// null.
    /// </summary>
    public int? ObservedBalance { get; init; }

    /// <summary>True to append the measures that the campaign does not store.</summary>
    public bool IncludesUnstoredMeasures { get; init; }

    /// <summary>
    /// True to return <see cref="CellResult.PathValues"/>, so that several cases can be pooled into one sample.
    /// </summary>
    public bool KeepsPathValues { get; init; }

    /// <summary>True to return only <see cref="CellResult.PathValues"/>, for one of many small cases.</summary>
    public bool OmitsEstimates { get; init; }

    /// <summary>The values to return from one block of <see cref="Paths"/> paths, or null for statistics.</summary>
    public BlockRequest? Block { get; init; }

    /// <summary>The test of which this request is a later stage, or null for a first test.</summary>
    public SequentialTest? Retest { get; init; }

    /// <summary>
    /// The number of first paths that have been simulated before, and that a store therefore probably has. It affects
    /// only the division of the case among workers.
    /// </summary>
    public int KnownPaths { get; init; }

    /// <summary>
    /// The number of the first path to simulate, or null for statistics. The result has only
    /// <see cref="CellResult.PathValues"/>, for the measures of <see cref="GetValueColumns"/> from that path up to
    /// <see cref="Paths"/>.
    /// </summary>
    public int? ValuesFrom { get; init; }

    /// <summary>The cell that is evaluated as in the sweep, with all its stress cases, or null for a single case.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long? Cell { get; init; }

    /// <summary>
    /// The hash of the text of a campaign that a search has derived from the submitted one, or null. It tells a silo
    /// which campaign the case belongs to.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Variant { get; init; }

    /// <summary>Creates the request for a cell. Its paths are those of all its cases, and only estimate its work.
    /// </summary>
    public static CaseRequest ForCell(Campaign campaign, long cell)
    {
        var paths = campaign.Paths * (1L + campaign.StressCases.All.Count);
        return new CaseRequest([], (int)Math.Min(paths, int.MaxValue)) { Cell = cell };
    }

    /// <summary>Returns the indices of the measures that <see cref="ValuesFrom"/> returns, in order.</summary>
    public int[] GetValueColumns(Campaign campaign)
    {
        var all = Enumerable.Range(0, campaign.Measures.Count);
        var isUsed = MeasuresOnlyCriteria ? ScenarioPlan.FindMeasuresOfCriteria(campaign) : null;
        return [.. all.Where(measure => isUsed?[measure] ?? true)];
    }

    /// <summary>Returns the request that this one continues, or null if one simulation cannot serve both.</summary>
    /// <remarks>A control has no stress from the first tick on.</remarks>
    internal CaseRequest? FindShorterCase() =>
        this is { Continuation: { IsControl: false, Moves: null }, Block: null, ValuesFrom: null, PrecedesPeaks: false }
        && Paths <= ScenarioPlan.DefaultBlockPaths
            ? this with { Continuation = null, PrecedesShorterCase = false }
            : null;

    /// <summary>Returns the request for the values of some paths of this case, without any statistics.</summary>
    /// <param name="first">The number of the first path.</param>
    /// <param name="end">The number after the last path.</param>
    internal CaseRequest ForValues(int first, int end) =>
        this with { ValuesFrom = first, Paths = end, Retest = null, KnownPaths = 0, KeepsPathValues = false };

    /// <summary>Reads the output of <see cref="ToJson"/>.</summary>
    public static CaseRequest FromJson(string json) => JsonSerializer.Deserialize<CaseRequest>(json, Format)!;

    /// <summary>Returns the exact form in which the request is sent. Equal requests have equal text.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Format);
}
