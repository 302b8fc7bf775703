using ScenarioGrid.Campaigns;
using ScenarioGrid.Models.Kernel;

namespace ScenarioGrid.Reports;

/// <summary>Says what the scenario ends too early for: a pause that is not over has only put losses off, and a vote
/// that is not over has changed nothing.</summary>
public static class Unfinished
{
    /// <summary>Share of the paths from which a pause at the end is the rule, and no chance alarm.</summary>
    private const double Often = 0.25;

    /// <summary>A sentence for each guard and each government that it concerns in the cell judged.</summary>
    public static IEnumerable<string> Sentences(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data.Judged is { } cell
            ? data.Campaign.Instances.Select(i => Sentence(data, cell.Index, i)).OfType<string>() : [];
    }

    private static string? Sentence(ReportData data, long cell, InstanceSpec instance)
    {
        var campaign = data.Campaign;
        if (data.ValueOf(cell, $"{instance.Name}.stillPaused", "mean") is >= Often and var share)
        {
            return $"Not seen: the end of the pause by {instance.Name}, which on {Spoken.Text(share, Fraction.Info)} "
                + "of the paths outlasts the scenario; what is lost when all goes on is not counted.";
        }

        var isAsked = campaign.Instances.Any(
            i => !i.Kind.IsAttack && i.Slots.GetValueOrDefault("governance")?.Contains(instance.Name) == true);
        return isAsked && data.ValueOf(cell, $"{instance.Name}.decisionTime", "p50") is { } time
            && time > campaign.Ticks * campaign.TickSeconds
            ? $"Not seen: what {instance.Name} decides, which takes {Spoken.Text(time, Second.Info)}, longer than the "
                + "scenario."
            : null;
    }
}
