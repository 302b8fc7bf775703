using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The definition of every statistic and measure of the run.</summary>
public sealed class DefinitionsView(ReportData data)
    : SectionView<DefinitionsSection, DefinitionsView>("definitions", "Definitions")
{
    public override string Title => "Definitions";

    public IEnumerable<StatisticRow> Statistics => data.Campaign.Statistics.Select(StatisticCatalog.Get)
        .Select(statistic => new StatisticRow(statistic.Name, statistic.GetLabel("\u2026"), statistic.Definition));

    public IEnumerable<MeasureRow> Measures => data.Campaign.Measures.Select(CreateMeasureRow);

    /// <summary>Returns the label of a statistic of a measure, linked to the definition of the measure.</summary>
    internal static LinkView LinkTo(Campaign campaign, int measure, string statistic) =>
        new(MeasureLabels.Get(campaign, measure, statistic), $"#{GetRowId(measure)}");

    private static string GetRowId(int measure) => $"measure-{measure}";

    /// <summary>Returns the symbol of a unit, or its name without the article if it has no symbol.</summary>
    private static string FormatUnit(UnitInfo unit) =>
        unit.Symbol.Length > 0 ? unit.Symbol : unit.Name[(unit.Name.IndexOf(' ', StringComparison.Ordinal) + 1)..];

    private static string DescribeAggregation(PortInfo port)
    {
        var aggregation = port.Aggregation switch
        {
            Aggregation.Final => "final value",
            Aggregation.Mean => $"mean over {port.MeanOver ?? "time"}",
            Aggregation.Max => "maximum over time",
            Aggregation.Min => "minimum over time",
            Aggregation.Total => "total over time",
            _ => "",
        };
        return port.CanBeUndefined ? $"{aggregation}, on paths where it is defined" : aggregation;
    }

    private static string FormatTerm(double factor, string name) => factor == 1 ? name : $"{factor:G6} {name}";

    private MeasureRow CreateMeasureRow(MeasureSpec measure, int index)
    {
        var port = measure.Port;
        var description = measure.IsSum ? $"{FormatSum(measure)}, on each path." : XmlDocs.Summary(port);
        return new MeasureRow(
            GetRowId(index), port.DisplayName, measure.Name, FormatUnit(port.Unit), DescribeAggregation(port),
            measure.Figure?.Definition ?? description);
    }

    /// <summary>Returns the definition of a sum, such as "vaults.badDebt + 2 bridge.stolen".</summary>
    private string FormatSum(MeasureSpec sum)
    {
        var campaign = data.Campaign;
        var measures = sum.Terms.Zip(sum.Factors, (term, factor) => FormatTerm(factor, campaign.Measures[term].Name));
        var parameters = sum.PricedParameters.Select(priced =>
        {
            var instance = campaign.Instances[priced.Instance];
            return FormatTerm(priced.Price, $"{instance.Name}.{instance.Kind.Parameters[priced.Parameter].Name}");
        });
        var figures = sum.FigureTerms.Select(figure => FormatTerm(figure.Factor, figure.Name));
        string[] offset = sum.Offset == 0 ? [] : [QuantityFormat.Text(sum.Offset, sum.Port.Unit)];
        return string.Join(" + ", measures.Concat(parameters).Concat(figures).Concat(offset));
    }

    public sealed record StatisticRow(string Name, string Label, string Definition);

    public sealed record MeasureRow(
        string Id, string Label, string Name, string Unit, string Aggregation, string Description);
}
