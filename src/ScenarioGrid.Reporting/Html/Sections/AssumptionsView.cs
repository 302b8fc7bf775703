using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The limitations of the method, and the equations of every model in the scenario.</summary>
public sealed class AssumptionsView(ReportData data)
    : SectionView<AssumptionsSection, AssumptionsView>("models", menuLabel: null)
{
    public override string Title => "Models and limitations";

    public string Resolution =>
        $"Each configuration is simulated on {data.Campaign.PathsText} paths of {data.Campaign.Grid.Describe()}.";

    public string FrontierMethod => data.Cells.Count <= Frontier.MaxMembershipCells
        ? "The probability of being on the frontier is estimated by resampling all estimates with their standard "
            + "errors. It is the share of samples in which the configuration is not dominated."
        : $"Above {Frontier.MaxMembershipCells:N0} configurations, the probability of being on the frontier is not "
            + "estimated. It is reported as 100 % or 0 %.";

    public string SensitivityMethod
    {
        get
        {
            if (data.Campaign.Sweep.Design == Design.Saltelli)
            {
                return "Effects, their interactions and 95 % intervals are estimated from pairs of configurations that "
                    + "differ in one setting (Saltelli's method).";
            }

            if (!data.Outcome.Grid.IsFullGrid)
            {
                return "The design is sampled, so effects are estimated from bins and interactions are not separated.";
            }

            return data.Frontier.Failed.Any(result => result.Cell < data.Outcome.Grid.SweptCount)
                ? "Some configurations ended with an error, so effects are estimated from the levels of the grid and "
                    + "interactions are not separated."
                : "Effects are an exact variance decomposition over the full grid, with equal weights. They apply "
                    + "only to the swept ranges.";
        }
    }

    public IEnumerable<ModelDescription> Models => data.Campaign.Instances.Select(instance => instance.Kind)
        .Concat(data.Campaign.Shocks.Select(shock => shock.Kind)).DistinctBy(kind => kind.Name).Select(Describe);

    private static ModelDescription Describe(ComponentKind kind) => new(
        kind.Name,
        XmlDocs.Summary(kind.Type),
        XmlDocs.Remarks(kind).Select(paragraph => (paragraph.Text, paragraph.IsCode)));

    public sealed record ModelDescription(string Kind, string Summary, IEnumerable<(string Text, bool IsCode)> Remarks);
}
