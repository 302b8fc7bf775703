using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>Phrases for a configuration that meets its limits only at some values of the assumed inputs.</summary>
public static class ConditionText
{
    /// <summary>The significant digits of a break-even value, which is only approximate.</summary>
    private const int Digits = 2;

    /// <summary>Returns, for example, "while pool refill time is below about 100 s (assumed: 60 s)".</summary>
    public static string Describe(Campaign campaign, AssumptionCheck check)
    {
        if (check.Condition is not var (input, breakEven))
        {
            return "at the stated values only";
        }

        if (breakEven is null)
        {
            return $"unless {Name(campaign, input)} and other assumptions are worse together";
        }

        var rest = check.Condition.Partner is { } partner
            ? $"and {DescribeSafeSide(campaign, partner)}"
            : $"(assumed: {Format(campaign, input, input.Value)})";
        return $"while {DescribeSafeSide(campaign, check.Condition)} {rest}";
    }

    /// <summary>Names all the inputs whose measurement would settle a check.</summary>
    internal static string Advise(Campaign campaign, AssumptionCheck check)
    {
        string Quote(AssumedRange input)
        {
            var listed = campaign.Assumptions.FirstOrDefault(axis => axis.Sets(input.Key));
            var others = listed is null && input.Owners.Count > 1
                ? $", also in {Prose.Count(input.Owners.Count - 1, "other instance")}"
                : "";
            return $"{listed?.Name ?? input.Key} ({Format(campaign, input, input.Value)}{others})";
        }

        var inputs = Prose.List(check.LeadingInputs.Select(Quote));
        return check switch
        {
            { LeadingInputs.Count: 0 } => "Measure what is assumed, or choose safer settings.",
            { LeadersSuffice: false } => $"Choose safer settings. Even with {inputs} known, other inputs breach it.",
            _ => AdviseMeasuring(campaign, inputs, check.LeadingInputs.Select(input => input.Key)),
        };
    }

    /// <summary>Says what to do with measured inputs. A range under "assumptions" overrides a stated value.</summary>
    internal static string AdviseMeasuring(Campaign campaign, string inputs, IEnumerable<string> keys)
    {
        var listed = campaign.Assumptions.Where(axis => keys.Any(axis.Sets)).Select(axis => axis.Name).ToList();
        var ranges = listed.Count == 0 ? "" : $" and narrow {Prose.List(listed)} under \"assumptions\",";
        return $"Measure and state {inputs},{ranges} or choose safer settings.";
    }

    /// <summary>Returns the label of an input, such as "Pool refill time".</summary>
    internal static string GetLabel(Campaign campaign, AssumedRange input) =>
        SettingLabels.Get(campaign, [.. input.Owners], input.Parameter, FindParameter(campaign, input));

    internal static string Format(Campaign campaign, AssumedRange input, double value) =>
        Figures.FormatInput(FindParameter(campaign, input), value, Math.Max(value, input.Value));

    internal static ParameterInfo FindParameter(Campaign campaign, AssumedRange input) =>
        campaign.Assumptions.FirstOrDefault(axis => axis.Sets(input.Key))?.Setting
        ?? CampaignInputs.GetParameter(campaign, input.Owners[0], input.Parameter);

    private static string Name(Campaign campaign, AssumedRange input) =>
        SettingLabels.ToLowerCase(GetLabel(campaign, input));

    private static string DescribeSafeSide(Campaign campaign, PassCondition condition)
    {
        var input = condition.Input;
        var value = condition.BreakEven!.Value;
        if (FindParameter(campaign, input).Unit is null || !double.IsFinite(input.High))
        {
            return $"{Name(campaign, input)} is not {Format(campaign, input, value)}";
        }

        // Rounding must not move the value far towards the stated one, or past it.
        var rounded = Enumerable.Range(Digits, 3).Select(digits => QuantityFormat.Rounded(value, digits))
            .FirstOrDefault(near => Math.Abs(near - value) < Math.Abs(input.Value - value) / 4, value);
        var side = value switch
        {
            _ when value > input.Value => "below",
            _ when input.Value < 0 => "milder than",
            _ => "above",
        };
        return $"{Name(campaign, input)} is {side} about {Format(campaign, input, rounded)}";
    }
}
