using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>The system as it was run: what varied, what was fixed, and the stress it met.</summary>
internal static class SystemSections
{
    public static void Parameters(ReportData data, ChartSet charts, Html html) =>
        html.Section("parameters", "Parameters", () =>
        {
            html.Add($"<h4>Varied</h4>");
            var swept = data.Outcome.Grid.SweptAxes;
            if (swept.Count == 0)
            {
                html.Add($"<p>Nothing is swept: one cell with the settings below.</p>");
            }
            else
            {
                html.Table(
                    ["setting", "from", "to", "levels", "design", "meaning"],
                    swept.Select((a, i) => Varied(data, a, i)), 1, 2, 3);
            }

            Together(data, html);

            html.Add($"<h4>Fixed</h4><p class=\"note\">Every parameter of every instance, in the order of a tick.");
            html.Add($"Swept ones are marked.</p>");
            foreach (var instance in data.Campaign.Instances.Where(i => !i.Kind.IsAttack))
            {
                Instance(data, instance, html);
            }
        });

    /// <summary>Packages, and the settings of today where they are no cell of the sweep.</summary>
    private static void Together(ReportData data, Html html)
    {
        if (data.Campaign.Sweep.Presets.Count + data.Campaign.Sweep.ExtraCells.Count > 0)
        {
            html.Add($"<h4>Set together</h4>");
            html.Table(["cell", "name", .. data.Axes.Select(a => a.Name)], data.Named.Select(c => new Row(
                [c.Index, data.Campaign.GetCellName(c.Index)!,
                    .. c.Settings.Select((v, i) => (object)data.Label(i, v))],
                PageSections.CellRow(c.Index))), 0);
        }
    }

    public static void Stress(ReportData data, ChartSet charts, Html html) =>
        html.Section("stress", "Stress calendar", () =>
        {
            var campaign = data.Campaign;
            var attacks = campaign.Instances.Where(i => i.Kind.IsAttack).ToList();
            if (campaign.Shocks.Count + attacks.Count == 0)
            {
                html.Add($"<p>No shock and no attack: the system runs undisturbed.</p>");
            }
            else
            {
                var number = FanChart.Onsets(data).ToDictionary(o => o.Name, o => o.Number);
                html.Table(["no.", "onset", "name", "kind", "strikes", "severity", "jitter", "parameters"],
                    campaign.Shocks.Select(s => (s.Name, Row: Shock(data, s, number)))
                        .Concat(attacks.Select(a => (a.Name, Row: Attack(data, a, number))))
                        .OrderBy(r => data.Stress.Of(r.Name).Onset).Select(r => r.Row), 0, 1, 5, 6);
                Crises(campaign, html);
            }

            if (campaign.Correlations.Count > 0)
            {
                html.Add($"<h4>Correlations between markets</h4>");
                html.Table(["first", "second", "correlation"],
                    campaign.Correlations.Select(c => new Row([c.First, c.Second, QuantityFormat.Number(c.Value)])), 2);
            }
        });

    /// <summary>What the crises of the calendar were, and by whose account.</summary>
    private static void Crises(Campaign campaign, Html html)
    {
        foreach (var spec in campaign.Crises)
        {
            var crisis = CrisisLibrary.Find(spec.Crisis)!;
            html.Add($"<p class=\"note\">{spec.Name}: {crisis.Description} Source: {crisis.Source}</p>");
        }
    }

    private static string OnsetOf(ReportData data, string name) =>
        DisplayUnit.Text(data.Stress.Of(name).Onset, Second.Info);

    private static Row Varied(ReportData data, Axis axis, int position)
    {
        var (from, to) = axis.ListedLevels is { } listed ? (listed[0], listed[^1]) : (axis.From, axis.To);
        var design = data.Outcome.Grid.IsFullGrid
            ? (axis.ListedLevels is null ? (axis.Scale == AxisScale.Log ? "logarithmic range" : "range") : "list")
            : data.Campaign.Sweep.Design == Design.LatinHypercube ? "Latin hypercube" : "Sobol points";
        var meaning = axis.Setting?.Property is { } property ? XmlDocs.Summary(property)
            : axis.Target == AxisTarget.Slot ? $"Who is the {axis.Field} of {axis.Owner}."
            : "Field of the stress calendar.";
        return new Row(
        [
            PageSections.Code(axis.Name), data.Label(position, from), data.Label(position, to),
            data.Outcome.Grid.IsFullGrid ? axis.Levels : $"{data.Outcome.Grid.SweptCount} points", design, meaning,
        ]);
    }

    private static void Instance(ReportData data, InstanceSpec instance, Html html)
    {
        var kind = instance.Kind;
        html.Add($"<details><summary>{instance.Name}");
        html.Add($"<span class=\"note\">({kind.Name}, {kind.Parameters.Count} parameters)</span></summary>");
        html.Add($"<p>{XmlDocs.Summary(kind.Type)}</p>");
        if (instance.Slots.Count > 0)
        {
            var slots = instance.Slots.OrderBy(s => s.Key, StringComparer.Ordinal)
                .Select(s => $"{s.Key} = {string.Join(" + ", s.Value)}");
            html.Add($"<p class=\"note\">Wired to: {string.Join(", ", slots)}</p>");
        }

        if (kind.Parameters.Count > 0)
        {
            html.Table(["parameter", "value", "allowed", "meaning"], kind.Parameters.Select((p, i) => new Row(
            [
                PageSections.Code(p.Name),
                IsSwept(data, instance.Name, i, p)
                    ? PageSections.Badge("swept", "plain")
                    : ReportData.ParameterText(p, instance.Values[i]),
                Allowed(p), XmlDocs.Summary(p.Property),
            ])), 1);
        }

        html.Add($"</details>");
    }

    private static bool IsSwept(ReportData data, string owner, int index, ParameterInfo parameter) =>
        data.Outcome.Grid.SweptAxes.Any(a => a.Target is not (AxisTarget.Schedule or AxisTarget.Slot)
            && (a.Target == AxisTarget.SlotParameter ? a.Setting!.Property == parameter.Property
                : a.Owner == owner && a.Parameter == index));

    private static string Allowed(ParameterInfo parameter) =>
        parameter.Choices is { } choices ? string.Join(", ", choices)
        : parameter.IsSwitch ? "on, off"
        : $"{DisplayUnit.Text(parameter.Low, parameter.Unit)} to {DisplayUnit.Text(parameter.High, parameter.Unit)}"
            + (parameter.AllowsNone ? ", or none" : "");

    private static Row Shock(ReportData data, ShockSpec shock, Dictionary<string, int> number) => new(
    [
        number.TryGetValue(shock.Name, out var n) ? n : "\u2013", OnsetOf(data, shock.Name),
        shock.Name, $"shock: {shock.Kind.Name}", shock.Target,
        QuantityFormat.Number(data.Stress.Of(shock.Name).Severity),
        string.Join(" + ", data.Stress.Of(shock.Name).Jitters.GroupBy(j => j.IsWait).Select(g =>
            (g.Key ? "mean wait " : "") + DisplayUnit.Text(g.Sum(j => j.Seconds), Second.Info)).DefaultIfEmpty(
            DisplayUnit.Text(0, Second.Info))),
        Values(data, shock.Name, shock.Kind, shock.Values),
    ]);

    private static Row Attack(ReportData data, InstanceSpec attack, Dictionary<string, int> number) => new(
    [
        number.TryGetValue(attack.Name, out var n) ? n : "\u2013", OnsetOf(data, attack.Name),
        attack.Name, $"attack: {attack.Kind.Name}",
        string.Join(", ", attack.Slots.SelectMany(s => s.Value).Distinct()),
        QuantityFormat.Number(data.Stress.Of(attack.Name).Severity), "",
        Values(data, attack.Name, attack.Kind, attack.Values),
    ]);

    private static string Values(ReportData data, string owner, ComponentKind kind, double[] values) =>
        string.Join(", ", kind.Parameters.Select((p, i) =>
            $"{p.Name} {(IsSwept(data, owner, i, p) ? "swept" : ReportData.ParameterText(p, values[i]))}"));
}
