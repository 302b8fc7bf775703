using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The shocks and attacks of the scenario, and the correlations between its markets.</summary>
public sealed class StressScheduleView(ReportData data)
    : SectionView<StressScheduleSection, StressScheduleView>("stress", "Stress schedule")
{
    public override string Title => "Stress schedule";

    /// <summary>The shocks and attacks in order of onset.</summary>
    public IReadOnlyList<StressRow> Stresses => field ??=
    [
        .. data.Campaign.Shocks.Select(CreateShockRow)
            .Concat(data.Campaign.Instances.Where(instance => instance.Kind.IsAttack).Select(CreateAttackRow))
            .OrderBy(row => data.Stress.Of(row.Name).Onset),
    ];

    /// <summary>The description and source of each historical crisis in the schedule.</summary>
    public IEnumerable<string> Crises =>
        from spec in data.Campaign.Crises
        let crisis = CrisisLibrary.Find(spec.Crisis)!
        select $"{spec.Name}: {crisis.Description} Source: {crisis.Source}";

    public IReadOnlyList<CorrelationRow> Correlations => field ??=
    [
        .. data.Campaign.Correlations.Select(pair =>
            new CorrelationRow(pair.First, pair.Second, QuantityFormat.Number(pair.Value))),
    ];

    /// <summary>The numbers by which the fan charts mark the onsets.</summary>
    private Dictionary<string, int> MarkerNumbers =>
        field ??= FanChart.Onsets(data).ToDictionary(onset => onset.Name, onset => onset.Number);

    private static string FormatTime(double seconds) => QuantityFormat.Input(seconds, Second.Info);

    private StressRow CreateShockRow(ShockSpec shock)
    {
        var jitters = data.Stress.Of(shock.Name).Jitters.GroupBy(jitter => jitter.IsWait)
            .Select(group => (group.Key ? "mean wait " : "") + FormatTime(group.Sum(jitter => jitter.Seconds)));
        return CreateRow(shock.Name, shock.Kind, shock.Values) with
        {
            Kind = $"shock: {shock.Kind.Name}",
            Target = shock.Target,
            Jitter = string.Join(" + ", jitters.DefaultIfEmpty(FormatTime(0))),
        };
    }

    private StressRow CreateAttackRow(InstanceSpec attack) => CreateRow(attack.Name, attack.Kind, attack.Values) with
    {
        Kind = $"attack: {attack.Kind.Name}",
        Target = string.Join(", ", attack.Slots.SelectMany(slot => slot.Value).Distinct()),
    };

    private StressRow CreateRow(string name, ComponentKind kind, double[] values)
    {
        var timing = data.Stress.Of(name);
        var marker = MarkerNumbers.TryGetValue(name, out var number) ? $"{number}" : "\u2013";
        var parameters = kind.Parameters.Select((parameter, i) => ParametersView.IsSwept(data, name, parameter)
            ? $"{parameter.Name} swept"
            : $"{parameter.Name} {ReportData.ParameterText(parameter, values[i])}");
        return new StressRow(
            marker, FormatTime(timing.Onset), name, QuantityFormat.Number(timing.Severity),
            string.Join(", ", parameters));
    }

    public sealed record StressRow(string Marker, string Onset, string Name, string Severity, string Parameters)
    {
        public string Kind { get; init; } = "";

        public string Target { get; init; } = "";

        public string Jitter { get; init; } = "";
    }

    public sealed record CorrelationRow(string First, string Second, string Correlation);
}
