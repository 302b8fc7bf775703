using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The data, the stress schedule and the parameters of a run, each with its origin.</summary>
internal sealed class InputsSection(ReportData data)
{
    private readonly Campaign _campaign = data.Campaign;
    private readonly CampaignInputs _inputs = new(data.Campaign);

    public ReportSection Create()
    {
        var instances = _campaign.Instances.Select(i => CreateParameters(i.Name, i.Kind, i.Values, ListSlots(i)));
        var shocks = _campaign.Shocks.Select(shock => CreateParameters(shock.Name, shock.Kind, shock.Values, []));
        return new ReportSection("inputs", "Inputs")
        {
            Sentences = [.. _campaign.Adjustments.Select(adjustment => $"Adjustment: {adjustment.Text}.")],
            Note = "An assumed value is a default without a source. "
                + "'scenariogrid explain KIND' prints the equations, parameters and measures of a model.",
            Tables = [CreateSweep(), CreateSchedule(), CreateCorrelations()],
            Blocks = [CreateCrises(), .. InputDataSummary.List(_campaign).Select(CreateData)],
            Details = [.. instances, .. shocks],
        };
    }

    private static IEnumerable<TextNote> ListSlots(InstanceSpec instance) => instance.Slots
        .OrderBy(slot => slot.Key, StringComparer.Ordinal)
        .Select(slot => new TextNote(slot.Key, string.Join(", ", slot.Value)));

    private static TextBlock CreateData(InputDataSummary input, int index)
    {
        var warnings = input.Warnings.Select(warning => new TextNote("Warning", $"{warning}."));
        var figures = input.Figures.Select(figure => new TextNote(figure.Label, figure.Value));
        return new TextBlock($"data-{index}", input.Title, [], [.. warnings, .. figures, new("hash", input.Hash)]);
    }

    private static string FormatTime(double seconds) => QuantityFormat.Input(seconds, Second.Info);

    private TextTable CreateSweep()
    {
        var grid = data.Outcome.Grid;
        string[] CreateRow(Axis axis)
        {
            var from = ReportData.Label(axis, axis.ListedLevels?[0] ?? axis.From);
            var to = ReportData.Label(axis, axis.ListedLevels?[^1] ?? axis.To);
            return [axis.Label, axis.Name, from, to, grid.IsFullGrid ? $"{axis.Levels}" : $"{grid.SweptCount} sampled"];
        }

        return new("Sweep", ["Parameter", "Key", "From", "To", "Values"], grid.SweptAxes.Select(CreateRow), 2);
    }

    private TextTable CreateSchedule()
    {
        string[] CreateRow(string name, ComponentKind kind, IEnumerable<string> targets)
        {
            var timing = data.Stress.Of(name);
            var cases = _campaign.NamedCases.Where(named => named.Includes(name)).Select(named => named.Name);
            var jitters = timing.Jitters.Select(part => (part.IsWait ? "mean wait " : "") + FormatTime(part.Seconds));
            return
            [
                name, kind.Name, string.Join(", ", targets.Distinct()), string.Join(", ", cases),
                FormatTime(timing.Onset), string.Join(" + ", jitters), QuantityFormat.Number(timing.Severity),
            ];
        }

        var shocks = _campaign.Shocks.Select(shock => CreateRow(shock.Name, shock.Kind, [shock.Target]));
        var attacks = _campaign.Instances.Where(instance => instance.Kind.IsAttack)
            .Select(attack => CreateRow(attack.Name, attack.Kind, attack.Slots.SelectMany(slot => slot.Value)));
        var rows = shocks.Concat(attacks).OrderBy(row => data.Stress.Of(row[0]).Onset);
        return new("Stress schedule", ["Name", "Kind", "Target", "Case", "Onset", "Jitter", "Severity"], rows, 4);
    }

    private TextTable CreateCorrelations() => new(
        "Correlations between markets", ["First", "Second", "Correlation"],
        _campaign.Correlations.Select(pair => new[] { pair.First, pair.Second, QuantityFormat.Number(pair.Value) }), 2);

    private TextBlock CreateCrises()
    {
        var notes =
            from spec in _campaign.Crises
            let crisis = CrisisLibrary.Find(spec.Crisis)!
            select new TextNote(spec.Name, $"{crisis.Description} Source: {crisis.Source}");
        return new TextBlock("crises", "Historical crises", [], [.. notes]);
    }

    private TextBlock CreateParameters(string name, ComponentKind kind, double[] values, IEnumerable<TextNote> slots)
    {
        TextValue[] CreateRow(ParameterInfo parameter, double value) =>
        [
            parameter.Name,
            IsSwept(name, parameter) ? "swept" : ReportData.FormatInput(parameter, value),
            DescribeOrigin(name, parameter),
        ];

        var rows = kind.Parameters.Zip(values, CreateRow).Where((_, index) => !kind.Parameters[index].IsHidden);
        var table = TextTable.FromValues(["Parameter", "Value", "Origin"], rows);
        TextNote[] notes = [new("model", XmlDocs.Summary(kind.Type)), .. slots];
        return new TextBlock($"input-{name}", $"{name} ({kind.Name})", [table], notes);
    }

    private bool IsSwept(string owner, ParameterInfo parameter) =>
        data.Outcome.Grid.SweptAxes.Any(axis => axis.Target switch
        {
            AxisTarget.Schedule or AxisTarget.Slot => false,
            AxisTarget.SlotParameter => axis.Setting!.Property == parameter.Property,
            _ => axis.Field == parameter.Name && axis.HasOwner(owner),
        });

    private string DescribeOrigin(string owner, ParameterInfo parameter) => _inputs.Find(owner, parameter.Name) switch
    {
        { Origin: InputOrigin.File } => "your file",
        { Origin: InputOrigin.Data } => "your data",
        { Origin: InputOrigin.SourcedDefault } input => $"default: {input.Source}",
        { } => "assumed",
        null => parameter is { ExclusionReason: null, IsNumericalSetting: true } ? "numerical setting" : "not used",
    };
}
