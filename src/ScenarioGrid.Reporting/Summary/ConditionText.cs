using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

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

        var label = Name(campaign, input);
        if (breakEven is not { } value)
        {
            return $"unless {label} and other assumptions are worse together";
        }

        var bound = FormatBreakEven(campaign, check.Condition);
        if (check.Condition.Partner is { } partner)
        {
            return $"unless both {DescribeBreach(campaign, check.Condition)} and {DescribeBreach(campaign, partner)}";
        }

        var assumed = $"(assumed: {Format(campaign, input, input.Value)})";
        var side = value > input.Value ? "below" : "above";
        return IsDiscrete(campaign, input)
            ? $"unless {label} is {bound} {assumed}"
            : $"while {label} is {side} {bound} {assumed}";
    }

    /// <summary>Returns the label of an input, such as "Pool refill time".</summary>
    internal static string GetLabel(Campaign campaign, AssumedRange input) =>
        SettingLabels.Get(campaign, [.. input.Owners], input.Parameter, FindParameter(campaign, input));

    internal static string Format(Campaign campaign, AssumedRange input, double value) =>
        Figures.FormatInput(FindParameter(campaign, input), value, Math.Max(value, input.Value));

    internal static ParameterInfo FindParameter(Campaign campaign, AssumedRange input) =>
        new CampaignInputs(campaign).Find(input.Owners[0], input.Parameter)!.Parameter;

    private static string DescribeBreach(Campaign campaign, PassCondition condition)
    {
        var direction = condition.BreakEven > condition.Input.Value ? "exceeds" : "is below";
        var verb = IsDiscrete(campaign, condition.Input) ? "is" : direction;
        return $"{Name(campaign, condition.Input)} {verb} {FormatBreakEven(campaign, condition)}";
    }

    private static string Name(Campaign campaign, AssumedRange input) =>
        SettingLabels.ToLowerCase(GetLabel(campaign, input));

    private static bool IsDiscrete(Campaign campaign, AssumedRange input) =>
        FindParameter(campaign, input).Unit is null || !double.IsFinite(input.High);

    private static string FormatBreakEven(Campaign campaign, PassCondition condition)
    {
        var input = condition.Input;
        var value = condition.BreakEven!.Value;
        if (IsDiscrete(campaign, input))
        {
            return Format(campaign, input, value);
        }

        // Rounding must not move the value far towards the stated one, or past it.
        var rounded = Enumerable.Range(Digits, 3).Select(digits => QuantityFormat.Rounded(value, digits))
            .FirstOrDefault(near => Math.Abs(near - value) < Math.Abs(input.Value - value) / 4, value);
        return $"about {Format(campaign, input, rounded)}";
    }
}
