using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>Formats every setting of a campaign or cell, keyed by names such as <c>twap.window</c>.</summary>
public static class SettingsText
{
    /// <summary>Formats the settings of a cell.</summary>
    /// <param name="run">The settings of its run.</param>
    /// <param name="cell">The cell.</param>
    public static Dictionary<string, string> Format(RunSettings run, ComparedCell cell)
    {
        var settings = run.Scenario.ToDictionary();
        var grid = cell.Columns.Grid;
        foreach (var (column, axis, value) in cell.Columns.Sweep.Settings.Zip(
            grid.Axes, grid.Settings(cell.Result.Cell)))
        {
            foreach (var member in column.Members ?? [new SettingMember(column.Name, Factor: 1)])
            {
                settings[member.Name] = axis.Unit == Axis.MultipleUnit
                    ? QuantityFormat.Input(member.Factor * value, member.Unit?.ToUnit())
                    : axis.FormatValue(value);
            }
        }

        return settings;
    }

    /// <summary>Formats the settings of a campaign's scenario, before the sweep changes any of them.</summary>
    public static Dictionary<string, string> Format(Campaign campaign)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["seed"] = campaign.Seed.ToString(System.Globalization.CultureInfo.InvariantCulture),
            ["paths"] = QuantityFormat.Number(campaign.Paths),
            ["tick"] = QuantityFormat.Input(campaign.Grid.BaseTick, Second.Info),
            ["stressTick"] = QuantityFormat.Input(campaign.Grid.ShortestTick, Second.Info),
            ["horizon"] = QuantityFormat.Input(campaign.Grid.Horizon, Second.Info),
        };
        foreach (var instance in campaign.Instances)
        {
            Add(settings, instance.Name, instance.Kind, instance.Values, instance.Time);
            foreach (var (key, text) in RuleText.List(instance.Kind))
            {
                settings[$"{instance.Name}.{key}"] = text;
            }

            foreach (var (slot, names) in instance.Slots)
            {
                settings[$"{instance.Name}.{slot}"] = string.Join(", ", names);
            }
        }

        foreach (var shock in campaign.Shocks)
        {
            Add(settings, shock.Name, shock.Kind, shock.Values, shock.Time);
            settings[$"{shock.Name}.target"] = string.Join(", ", shock.Targets);
        }

        foreach (var named in campaign.NamedCases.Where(named => named.Name.Length > 0))
        {
            settings[$"off in {named.Name}"] = string.Join(", ", named.Omitted.DefaultIfEmpty("nothing"));
        }

        foreach (var pair in campaign.Correlations)
        {
            settings[$"correlation of {pair.First} and {pair.Second}"] = QuantityFormat.Number(pair.Value);
        }

        return settings;
    }

    /// <summary>Rewrites a stored flow such as "277.8 USD/s" as "24M USD/d". Any other text stays.</summary>
    /// <remarks>Runs store their flows per second, so that those of all releases can be compared.</remarks>
    public static string ToDailyFlow(string text)
    {
        // The conversion leaves three reliable digits of the stored four.
        const int Digits = 3;
        return text.EndsWith(" USD/s", StringComparison.Ordinal) && CellFilter.Read(text, UsdPerSecond.Info) is { } flow
            ? $"{QuantityFormat.Text(QuantityFormat.Rounded(flow * TimeSpan.SecondsPerDay, Digits), Usd.Info)}/d"
            : text;
    }

    private static void Add(
        Dictionary<string, string> settings, string name, ComponentKind kind, double[] values, StressTime? time)
    {
        settings[$"{name}.kind"] = kind.Name;
        foreach (var (parameter, value) in kind.Parameters.Zip(values))
        {
            settings[$"{name}.{parameter.Name}"] = ReportData.ParameterText(parameter, value);
        }

        foreach (var (i, field) in StressTime.GetFields(kind).Index())
        {
            if (time is not null)
            {
                settings[$"{name}.{field}"] = i == StressTime.SeverityField || field == "scale"
                    ? QuantityFormat.Number(time.Field(i)) : QuantityFormat.Input(time.Field(i), Second.Info);
            }
        }
    }
}
