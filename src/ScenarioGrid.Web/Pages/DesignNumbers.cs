using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>Something that designs have a number for.</summary>
/// <param name="Id">"twap.window", "vaults.badDebt.es99": what addresses of the page say.</param>
/// <param name="Name">What people call it.</param>
/// <param name="Unit">Unit of the values.</param>
/// <param name="Labels">What the values are called where they are places in this list.</param>
/// <param name="Better">"low", "high", or null where neither is.</param>
/// <param name="Limits">Limits that thresholds set, in the same unit.</param>
/// <param name="Values">One value per design; null where there is none.</param>
internal sealed record DesignColumn(
    string Id, string Name, string Unit, IReadOnlyList<string>? Labels, string? Better, IReadOnlyList<double?> Limits,
    IReadOnlyList<double?> Values);

/// <summary>What designs come to in a world that is not the expected one.</summary>
/// <param name="Number">Position among the worlds of the campaign.</param>
/// <param name="Name">What is different there.</param>
/// <param name="Holds">A letter per design: p keeps every limit, u may not, f does not, - was not tried.</param>
/// <param name="Objectives">For each objective one value per design.</param>
internal sealed record DesignWorld(int Number, string Name, string Holds, IReadOnlyList<double?[]> Objectives);

/// <summary>The numbers of all designs, column by column.</summary>
/// <param name="Cells">Number of each design.</param>
/// <param name="Settings">What is set.</param>
/// <param name="Judged">What objectives, then thresholds look at.</param>
/// <param name="Objectives">Number of objectives: the first of the judged ones.</param>
/// <param name="Others">Measures that can be asked for besides.</param>
/// <param name="Passes">A letter per design, as in <see cref="DesignWorld.Holds"/>, for the scenario as
/// written.</param>
/// <param name="Thresholds">Number of thresholds.</param>
/// <param name="Worlds">Other worlds that designs were tried in.</param>
/// <param name="AreAsked">True where the campaign names these worlds.</param>
/// <param name="Share">Share of them in which a design must keep its limits.</param>
/// <param name="Names">What people call some designs: "today".</param>
/// <param name="Choice">The design that the report recommends; null where no design passes.</param>
/// <param name="Nearest">The one that comes nearest to passing, where none does.</param>
internal sealed record DesignNumbers(
    IReadOnlyList<long> Cells, IReadOnlyList<DesignColumn> Settings, IReadOnlyList<DesignColumn> Judged,
    int Objectives, IReadOnlyList<OtherMeasure> Others, string Passes, int Thresholds,
    IReadOnlyList<DesignWorld> Worlds, bool AreAsked, double Share, IReadOnlyDictionary<long, string> Names,
    long? Choice, long? Nearest)
{
    public static DesignNumbers Of(ExplorerModel book)
    {
        var data = book.Data;
        var campaign = book.Data.Campaign;
        var judged = campaign.CriterionStatistics().ToList();
        var columns = judged.Index()
            .Where(j => j.Index < campaign.Objectives.Count || judged.IndexOf(j.Item) == j.Index)
            .Select(j => Judge(book, j.Item.Measure, campaign.Statistics[j.Item.Statistic], j.Index)).ToList();
        var passes = data.Recommendation?.Passes == true;
        var choice = data.Recommendation?.Cell.Index;
        return new DesignNumbers(
            [.. data.Cells.Select(c => c.Index)],
            [.. data.Axes.Select((_, a) => Setting(data, a))],
            columns, campaign.Objectives.Count,
            [.. Enumerable.Range(0, book.Means)
                .Where(m => !judged.Any(j => j.Measure == m && campaign.Statistics[j.Statistic] == "mean"))
                .Select(m => new OtherMeasure(
                    m, campaign.Measures[m].Name + ".mean", MeasureLabels.Get(campaign, m, "mean")))
                .OrderBy(m => m.Name, StringComparer.Ordinal)],
            string.Concat(data.Cells.Select(c => Letter(c.Limits))), campaign.Limits.Count,
            Met(data), campaign.StressCases.IsUserDefined, campaign.StressCases.MinPassShare,
            data.Named.ToDictionary(c => c.Index, c => campaign.GetCellName(c.Index)!),
            passes ? choice : null, passes ? null : choice);
    }

    private static DesignColumn Setting(ReportData data, int axis)
    {
        var info = data.Axes[axis];
        var column = ChartData.Column.Of(data, axis, data.Cells);

        // Shares are told as they were written: who wrote 30 bps does not look for 0.3 %.
        return column.Info.Labels is null && info.Suffix.Suffix.Length > 0 && info.Unit!.IsCompatibleWith(Fraction.Info)
            && new DisplayUnit(info.Suffix.Factor, info.Suffix.Suffix) is var unit
            ? new DesignColumn(info.Name, Words(info), unit.Name, null, null, [],
                [.. data.Cells.Select(c => unit.Show(c.Settings[axis]))])
            : new DesignColumn(info.Name, Words(info), column.Info.Unit, column.Info.Labels, null, [],
                [.. data.Cells.Select(c => column.Place(c.Settings[axis]))]);
    }

    /// <summary>"window of twap".</summary>
    internal static string Words(Axis axis) => ExecutiveSummary.AxisWords(axis)["the ".Length..];

    private static DesignColumn Judge(ExplorerModel book, int measure, string statistic, int position)
    {
        var campaign = book.Data.Campaign;
        var values = book.Data.Cells.Select(c => book.Judged(c.Index)[position].Value).ToArray();
        var unit = position < campaign.Objectives.Count ? book.Data.ObjectiveUnits[position]
            : DisplayUnit.Of(campaign.GetUnit(measure, statistic), values);
        var limits = campaign.Limits.Where(t => t.Measure == measure && t.Statistic == statistic).ToList();
        var isHighBetter = position < campaign.Objectives.Count
            ? campaign.Objectives[position].Maximise : limits[0].Sign[0] == '>';
        return new DesignColumn(
            $"{campaign.Measures[measure].Name}.{statistic}", MeasureLabels.Get(
                campaign, measure, statistic), unit.Name,
            null, isHighBetter ? "high" : "low", [.. limits.Select(l => unit.Show(l.Limit))],
            [.. values.Select(unit.Show)]);
    }

    private static List<DesignWorld> Met(ReportData data)
    {
        var places = data.Cells.Index().SelectMany(c => c.Item.StressCases.Select(w => (w.Name, c.Index, World: w)))
            .ToLookup(w => w.Name);
        var worlds = new List<DesignWorld>();
        foreach (var (number, world) in data.Campaign.StressCases.All.Index().Where(w => places.Contains(w.Item.Name)))
        {
            var holds = new string('-', data.Cells.Count).ToCharArray();
            var values = data.ObjectiveUnits.Select(_ => new double?[data.Cells.Count]).ToArray();
            foreach (var (_, place, met) in places[world.Name])
            {
                holds[place] = met.IsInconclusive ? 'u' : met.IsAccepted ? 'p' : 'f';
                foreach (var (o, unit) in data.ObjectiveUnits.Index())
                {
                    values[o][place] = unit.Show(met.Objectives[o].Value);
                }
            }

            worlds.Add(new DesignWorld(number, ExecutiveSummary.World(data, world.Name), new string(holds), values));
        }

        return worlds;
    }

    private static char Letter(LimitVerdict[] thresholds) =>
        Array.TrueForAll(thresholds, t => t.Verdict == Verdict.Pass) ? 'p'
        : Array.Exists(thresholds, t => t.Verdict == Verdict.Fail) ? 'f' : 'u';
}

/// <summary>A measure that nothing judges.</summary>
/// <param name="Number">Position among the measures of the campaign.</param>
/// <param name="Id">What addresses of the page say.</param>
/// <param name="Name">What people call its mean.</param>
internal sealed record OtherMeasure(int Number, string Id, string Name);
