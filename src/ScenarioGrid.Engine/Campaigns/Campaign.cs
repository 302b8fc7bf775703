using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>
/// A validated campaign: one coupled system, the stress it meets, the settings swept, and what counts.
/// </summary>
public sealed record Campaign
{
    /// <summary>Name, letters, digits, dot, underscore and hyphen only, at most 64.</summary>
    public required string Name { get; init; }

    /// <summary>What a reader should learn from it, for the head of the report; may be empty.</summary>
    public string About { get; init; } = "";

    /// <summary>The catalog in which the kinds of this campaign were looked up.</summary>
    public required ComponentCatalog Catalog { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>Monte Carlo paths of a cell at most, 1 to 10,000,000.</summary>
    public required int Paths { get; init; }

    /// <summary>Paths with which a cell begins; it gets more, up to <see cref="Paths"/>, while they do not decide on
    /// it.</summary>
    public int PathsFirst
    {
        get => Math.Min(field == 0 ? Paths : field, Paths);
        init;
    }

    /// <summary>"4,096", or "512 to 32,768".</summary>
    public string PathsText => string.Create(CultureInfo.InvariantCulture,
        $"{(PathsFirst < Paths ? $"{PathsFirst:N0} to " : "")}{Paths:N0}");

    /// <summary>Length of a tick in seconds.</summary>
    public required double TickSeconds { get; init; }

    /// <summary>Number of ticks of a path.</summary>
    public required int Ticks { get; init; }

    /// <summary>Instances in tick order: by stage, then by name.</summary>
    public required IReadOnlyList<InstanceSpec> Instances { get; init; }

    /// <summary>Entries of the stress calendar that turn a dial.</summary>
    public required IReadOnlyList<ShockSpec> Shocks { get; init; }

    /// <summary>Crises of the library that shocks and attacks are part of.</summary>
    public IReadOnlyList<CrisisSpec> Crises { get; init; } = [];

    /// <summary>Correlations between the factors of markets; pairs not named are uncorrelated.</summary>
    public IReadOnlyList<CorrelationSpec> Correlations { get; init; } = [];

    public required Sweep Sweep { get; init; }

    /// <summary>The cell of the settings that are live today, or null where the campaign does not say.</summary>
    public long? Current { get; init; }

    /// <summary>What people call a cell: "package gauntlet-2024", "today", both, or null.</summary>
    public string? NameOf(long cell) => (Sweep.PackageOf(cell), Current == cell) switch
    {
        ({ } package, true) => $"{package}, today",
        (var package, false) => package,
        _ => "today",
    };

    /// <summary>What may come besides the scenario as written.</summary>
    public Worlds Worlds { get; init; } = Worlds.None;

    public required IReadOnlyList<ObjectiveSpec> Objectives { get; init; }

    public required IReadOnlyList<ThresholdSpec> Thresholds { get; init; }

    /// <summary>What a path costs, by cause; the measure after the last of them is their sum. Empty without a
    /// ledger.</summary>
    public IReadOnlyList<int> Ledger { get; init; } = [];

    /// <summary>Every measure that the instances publish, in tick order.</summary>
    public required IReadOnlyList<MeasureSpec> Measures { get; init; }

    /// <summary>
    /// Statistics kept of every measure: the standard ones and those that objectives and thresholds name.
    /// </summary>
    public required IReadOnlyList<string> Statistics { get; init; }

    /// <summary>What leads the paths to a rare event; null where each goes as chance has it.</summary>
    public RareSpec? Rare { get; init; }

    /// <summary>The campaign file as read, with the overrides of the command line applied.</summary>
    public required string Text { get; init; }

    /// <summary>The tables that <see cref="Text"/> refers to. They must be stored and sent together with it.</summary>
    public TableSet Tables { get; init; } = TableSet.Empty;

    /// <summary>What can be run and is probably not meant, by place in the file.</summary>
    public IReadOnlyList<Problem> Warnings { get; init; } = [];

    /// <summary>Unit of a statistic of a measure: probabilities are fractions whatever the measure.</summary>
    public UnitInfo UnitOf(int measure, string statistic) =>
        statistic == "prob" ? Fraction.Info : Measures[measure].Port.Unit;

    /// <summary>What a measure cannot be above on any path; a chance not above 1.</summary>
    public double HighestOf(int measure, string statistic) =>
        statistic == "prob" ? 1 : BoundsOf(measure).Highest;

    /// <summary>What a measure cannot be below and above on any path: a total is made of all ticks.</summary>
    public (double Lowest, double Highest) BoundsOf(int measure)
    {
        var (port, times) = (Measures[measure].Port, Measures[measure].Port.Over == Over.Total ? Ticks : 1);
        return (port.Low * times, port.High * times);
    }

    /// <summary>Positions of the measure and the statistic of every objective, then of every threshold: what is kept of
    /// a cell in the worlds besides the expected one.</summary>
    public IReadOnlyList<(int Measure, int Statistic)> Judged() =>
        [.. Objectives.Select(o => (o.Measure, o.Statistic)).Concat(Thresholds.Select(t => (t.Measure, t.Statistic)))
            .Select(j => (j.Measure, Statistics.ToList().IndexOf(j.Statistic)))];

    /// <summary>Position of a measure in <see cref="Measures"/>, or -1.</summary>
    public int IndexOfMeasure(string name)
    {
        for (var i = 0; i < Measures.Count; i++)
        {
            if (Measures[i].Name == name)
            {
                return i;
            }
        }

        return -1;
    }
}

/// <summary>One instance of the system.</summary>
/// <param name="Name">Name in the campaign file.</param>
/// <param name="Kind">What it is an instance of.</param>
/// <param name="Values">Parameter values in the order of the kind.</param>
/// <param name="Slots">Slot name to the names of the instances in it.</param>
/// <param name="Time">When an attack begins; null for other components.</param>
public sealed record InstanceSpec(
    string Name, ComponentKind Kind, double[] Values, IReadOnlyDictionary<string, IReadOnlyList<string>> Slots,
    StressTime? Time)
{
    /// <summary>The slots as written, where a name may follow another slot: "vaults.oracle".</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Written
    {
        get => field ?? Slots;
        init;
    }

    /// <summary>True for an attack whose budget the campaign file leaves at the default.</summary>
    public bool HasDefaultBudget { get; init; }

    /// <summary>Recorded prices of an instance that moves by them; null for its default and for others.</summary>
    public PriceSeries? Series { get; init; }

    /// <summary>The Unix time of the series' first bar, or null if the series is not joined on its dates.</summary>
    public double? SeriesStart { get; init; }
}

/// <summary>One entry of the stress calendar that turns a dial.</summary>
/// <param name="Name">Name for sweeps: given, or the kind with a number.</param>
/// <param name="Kind">The shock.</param>
/// <param name="Values">Parameter values in the order of the kind.</param>
/// <param name="Target">Name of the instance struck, or of the slot that names it.</param>
/// <param name="Time">When it acts and how hard.</param>
public sealed record ShockSpec(string Name, ComponentKind Kind, double[] Values, string Target, StressTime Time);

/// <summary>A crisis of the library in the stress calendar; its parts are shocks and attacks that follow it.</summary>
/// <param name="Name">Name for sweeps.</param>
/// <param name="Crisis">Name in the library.</param>
/// <param name="Time">When it begins, and how hard and fast it is.</param>
public sealed record CrisisSpec(string Name, string Crisis, StressTime Time);

/// <summary>Correlation of the factors of two markets.</summary>
public sealed record CorrelationSpec(string First, string Second, double Value);

/// <summary>A measure of the scenario: a port over time, one number per path.</summary>
/// <param name="Name">"instance.port".</param>
/// <param name="Instance">Position of the instance in tick order.</param>
/// <param name="Port">Port of its kind.</param>
public sealed record MeasureSpec(string Name, int Instance, PortInfo Port)
{
    /// <summary>Which lane of the port is measured, where it has one for each instance in a list.</summary>
    public int Item { get; init; }

    /// <summary>The name at that place of the list, as written: a stand-in has it elsewhere.</summary>
    public string? Listed { get; init; }

    /// <summary>The slot whose instance is measured, where it may be another one from cell to cell.</summary>
    public string? Slot { get; init; }

    /// <summary>Measures that it is the sum of, path by path, none of them a sum; empty for one that is measured
    /// itself.</summary>
    public IReadOnlyList<int> Terms { get; init; } = [];

    /// <summary>What each term is multiplied by.</summary>
    public IReadOnlyList<double> Factors { get; init; } = [];

    /// <summary>Settings that it is the sum of besides, each with its price: an insurance fund costs capital.</summary>
    public IReadOnlyList<(int Instance, int Parameter, double Price)> Priced { get; init; } = [];

    /// <summary>True for a sum: it has no lane of its own.</summary>
    public bool IsSum => Terms.Count + Priced.Count > 0;

    /// <summary>What is measured for it: its terms, or itself.</summary>
    /// <param name="own">Its own position.</param>
    public IReadOnlyList<int> Parts(int own) => IsSum ? Terms : [own];
}

/// <summary>An objective: one statistic of one measure, to be made small or large.</summary>
public sealed record ObjectiveSpec(string Axis, int Measure, string Statistic, bool Maximise)
{
    /// <summary>"minimise vaults.badDebt.es99" as in the campaign file, for a campaign's measures.</summary>
    public string Text(Campaign campaign) =>
        $"{(Maximise ? "maximise" : "minimise")} {campaign.Measures[Measure].Name}.{Statistic}";
}

/// <summary>A measure that rises, or falls, on the way to a rare event.</summary>
public sealed record RareSpec(int Measure, bool Falls)
{
    /// <summary>Paths that exchange their histories, and the fewest groups of them that tell an interval.</summary>
    public const int Group = 512, GroupsLeast = 8;
}

/// <summary>A limit that a cell must keep.</summary>
/// <param name="Measure">Position of the measure.</param>
/// <param name="Statistic">Statistic of the measure.</param>
/// <param name="Sign">One of &lt;, &lt;=, &gt;, &gt;=.</param>
/// <param name="Limit">Limit in base units.</param>
/// <param name="Text">The threshold as written.</param>
public sealed record ThresholdSpec(int Measure, string Statistic, string Sign, double Limit, string Text);
