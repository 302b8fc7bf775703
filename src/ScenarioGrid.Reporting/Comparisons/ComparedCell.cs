using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>A cell of a run that is held against another.</summary>
/// <param name="Campaign">Its campaign.</param>
/// <param name="Grid">The cells of the campaign.</param>
/// <param name="Result">What it came to, without an error.</param>
public sealed record ComparedCell(Campaign Campaign, CellGrid Grid, CellResult Result)
{
    /// <summary>The cell that a run recommends, or its only one; null where there is none.</summary>
    /// <param name="folder">The run; not a large one.</param>
    public static long? Recommended(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        return Frontier.Recommend(folder.Campaign, folder.Grid, folder.Results).Recommendation?.Cell.Index
            ?? (folder.Grid.Count == 1 ? 0 : null);
    }

    /// <summary>Everything that is set, by name: "twap.window" is "30m".</summary>
    public IReadOnlyDictionary<string, string> Settings()
    {
        var settings = Written(Campaign);
        foreach (var (axis, value) in Grid.Axes.Zip(Grid.Settings(Result.Cell)))
        {
            settings[axis.Name] = axis.Label(value);
        }

        return settings;
    }

    /// <summary>The same as the campaign says it, before anything is varied.</summary>
    internal static Dictionary<string, string> Written(Campaign campaign)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["seed"] = campaign.Seed.ToString(System.Globalization.CultureInfo.InvariantCulture),
            ["paths"] = QuantityFormat.Number(campaign.Paths),
            ["tick"] = DisplayUnit.Text(campaign.TickSeconds, Second.Info),
            ["horizon"] = DisplayUnit.Text(campaign.TickSeconds * campaign.Ticks, Second.Info),
        };
        foreach (var instance in campaign.Instances)
        {
            Add(settings, instance.Name, instance.Kind, instance.Values, instance.Time);
            foreach (var (slot, names) in instance.Slots)
            {
                settings[$"{instance.Name}.{slot}"] = string.Join(", ", names);
            }
        }

        foreach (var shock in campaign.Shocks)
        {
            Add(settings, shock.Name, shock.Kind, shock.Values, shock.Time);
            settings[$"{shock.Name}.target"] = shock.Target;
        }

        foreach (var pair in campaign.Correlations)
        {
            settings[$"correlation of {pair.First} and {pair.Second}"] = QuantityFormat.Number(pair.Value);
        }

        return settings;
    }

    /// <summary>A statistic of the cell, and what its noise shares with other cells where it is judged; null where the
    /// campaign has no such statistic.</summary>
    public (Estimate Estimate, float[]? Noise, UnitInfo Unit)? Find(string measure, string statistic)
    {
        var m = Campaign.IndexOfMeasure(measure);
        var s = Campaign.Statistics.ToList().IndexOf(statistic);
        var judged = Campaign.CriterionStatistics().ToList().IndexOf((m, s));
        return m < 0 || s < 0 ? null
            : (Result.At(m, s, Campaign.Statistics.Count),
                judged < 0 ? null : Result.Residuals.ElementAtOrDefault(judged), Campaign.GetUnit(m, statistic));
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
                    ? QuantityFormat.Number(time.Field(i)) : DisplayUnit.Text(time.Field(i), Second.Info);
            }
        }
    }
}
