using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The scripted shocks of the base case, on which every figure of a report is conditional.</summary>
internal static class ShockSummary
{
    private const int MaxEvents = 8;

    /// <summary>Returns a sentence for each crisis and each other shock, in one note per case that has any.</summary>
    public static IEnumerable<TextNote> GetNotes(Campaign campaign) =>
        campaign.NamedCases.SelectMany(named => GetNotes(campaign, named));

    private static IEnumerable<TextNote> GetNotes(Campaign campaign, NamedCase named)
    {
        var crises = campaign.Crises.Where(crisis => crisis.Time.Severity > 0 && named.Includes(crisis.Name))
            .Select(c => $"Crisis {Prose.Quote(c.Crisis)} {DescribeTime(campaign, c.Name, c.Time)}.");
        var shocks = campaign.Shocks.Where(shock => shock is { Crisis: null, Time.Severity: > 0 })
            .Where(shock => named.Includes(shock.Name)).Select(shock => Describe(campaign, shock));
        List<string> sentences = [.. crises, .. shocks];
        var others = sentences.Count > MaxEvents ? $" The file has {sentences.Count - MaxEvents} more." : "";
        var scope = named.Name.Length == 0 ? "" : $"Case {named.Name}: ";
        var text = scope + string.Join(' ', sentences.Take(MaxEvents)) + others;
        return sentences.Count == 0 ? [] : [new TextNote("Shocks", text)];
    }

    private static string Describe(Campaign campaign, ShockSpec shock)
    {
        // A default with a plausible range gives the size of the shock, so it is shown too.
        var names = shock.Kind.Parameters.Where(parameter => parameter.Plausible is { } r && r.Low != r.High)
            .Select(parameter => parameter.Name).Union(shock.WrittenParameters).ToList();
        var inputs = names.Select(name => DescribeInput(campaign, shock, name));
        var details = names.Count == 0 ? "" : $": {string.Join(", ", inputs)}";
        var target = Prose.Shorten(shock.Target);
        var time = DescribeTime(campaign, shock.Name, shock.Time);
        return $"{SettingLabels.FromName(shock.Kind.Name)} ({target}) {time}{details}.";
    }

    private static string DescribeInput(Campaign campaign, ShockSpec shock, string name)
    {
        var index = shock.Kind.IndexOf(name);
        var parameter = shock.Kind.Parameters[index];
        var isSwept = campaign.Sweep.Axes.Any(axis => axis.Sets($"{shock.Name}.{name}"));
        var value = isSwept ? "varied" : Figures.FormatInput(parameter, shock.Values[index]);
        return $"{SettingLabels.GetName(name, parameter)} {value}";
    }

    private static string DescribeTime(Campaign campaign, string name, StressTime time)
    {
        if (campaign.Sweep.Axes.Any(axis => axis.Target == AxisTarget.Schedule && axis.HasOwner(name)))
        {
            return "with varied timing or severity";
        }

        var onset = Figures.Format(time.At, Second.Info);
        var start = time switch
        {
            { After: { } other, At: 0 } => $"with {Prose.Quote(other)}",
            { After: { } other } => $"{onset} after {Prose.Quote(other)}",
            { At: 0 } => "at the start",
            _ => $"at {onset}",
        };
        var delay = time.Jitter > 0 || time.Wait > 0 ? " or later" : "";
        var severity = time.Severity == 1 ? "" : $", severity {Figures.Format(time.Severity, Number.Info)}";
        return start + delay + severity;
    }
}
