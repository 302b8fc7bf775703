using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>Describes the result of a reverse stress test.</summary>
/// <remarks>
/// A direction is one way to stress the scenario, such as a deeper price fall. Its severity is 0 in the base case and 1
/// at the stress that the campaign declares. A breaking point is the mildest stress that violates a limit.
/// </remarks>
/// <param name="searchCampaign">
/// The campaign that the search evaluated. It has the same limits and no objectives.
/// </param>
/// <param name="directions">The stress directions.</param>
/// <param name="baseCase">The evaluation of the configuration in the base case.</param>
public sealed class ReverseStressText(
    Campaign searchCampaign, IReadOnlyList<StressDirection> directions, StressEvaluation baseCase)
{
    /// <summary>
    /// A combined stress omits the directions whose severity is below this share of its overall size.
    /// </summary>
    private const double MinNamedShare = 0.05;

    /// <summary>
    /// Describes the mildest stress that violates a limit, and any reserve of funds that it depletes.
    /// </summary>
    /// <param name="subject">A plural subject for the sentences, such as "The current settings".</param>
    /// <param name="alone">The breaking point of each direction alone.</param>
    /// <param name="together">The breaking point of the combined stress.</param>
    public IReadOnlyList<string> GetSentences(
        string subject, IReadOnlyList<BreakingPoint?> alone, BreakingPoint? together)
    {
        if (baseCase.ViolatesLimit)
        {
            return [$"{subject} fail the base case: {DescribeViolation(baseCase)}."];
        }

        var nearest = ReverseStressFindings.FindNearest(alone);
        var isCombined = ReverseStressFindings.IsCombinedNearer(together, nearest);
        if ((isCombined ? together : nearest) is not { } mildest)
        {
            var tested = directions.Select(
                (d, i) => DescribeDirection(i, Math.Min(d.MaxSeverity, ReverseStressSearch.MaxDistance)));
            return [$"{subject} reach no breaking point in the directions searched: {Prose.List(tested)}."];
        }

        List<string> sentences =
        [
            $"{subject} fail with {DescribeStress(mildest.Evaluation)}. "
                + $"{Prose.Capitalise(DescribeViolation(mildest.Evaluation))}.",
        ];
        if (ReverseStressFindings.FindDepletedReserve(searchCampaign, baseCase, mildest.Evaluation) is { } reserve)
        {
            sentences.Add(DescribeReserve(reserve));
        }

        if (isCombined && nearest is not null)
        {
            sentences.Add($"The mildest single stress that causes a failure is {DescribeStress(nearest.Evaluation)}.");
        }

        return sentences;
    }

    /// <summary>Describes a direction at a given severity, as in "the size of fall at -41 %".</summary>
    public string DescribeDirection(int direction, double severity)
    {
        var value = FormatValue(direction, severity);
        return directions[direction].Inputs is [var only]
            ? $"{ConfigurationText.DescribeAxis(only.Axis)} at {value}"
            : $"{directions[direction].Name}, {value}";
    }

    /// <summary>
    /// Formats the value of a direction at a given severity. A direction that moves several parameters is given as a
    /// multiple of the base value.
    /// </summary>
    public string FormatValue(int direction, double severity)
    {
        var input = directions[direction].Inputs[0];
        var (_, axis, baseValue, _) = input;
        var value = baseValue + severity * input.Step;
        if (severity is not (0 or 1))
        {
            // Round to an integer or to four significant digits. Round towards the more severe side, so that the
            // printed value also fails when a user enters it.
            var isInteger = axis.Setting is { IsInteger: true };
            var precision = value == 0 || isInteger ? 1 : Math.Pow(10, Math.Floor(Math.Log10(Math.Abs(value))) - 3);
            var multiple = value / precision;
            value = (input.Step > 0 ? Math.Ceiling(multiple - 1e-6) : Math.Floor(multiple + 1e-6)) * precision;
        }

        if (directions[direction].Inputs.Count > 1)
        {
            return $"{QuantityFormat.Number(QuantityFormat.Rounded(value / baseValue, 4))} times the base value";
        }

        return axis.Unit?.Symbol == "s"
            ? Prose.Duration(value)
            : QuantityFormat.Text(value, axis.Unit, axis.Suffix);
    }

    /// <summary>Describes the largest violation of a limit.</summary>
    public string DescribeViolation(StressEvaluation evaluation) =>
        ConfigurationText.DescribeViolation(searchCampaign, evaluation.Limits);

    private string DescribeStress(StressEvaluation evaluation) => Prose.List(evaluation.Severities.Index()
        .Where(s => s.Item > MinNamedShare * evaluation.Distance)
        .Select(s => DescribeDirection(s.Index, s.Item)));

    private string DescribeReserve(DepletedReserve reserve)
    {
        var measure = searchCampaign.Measures[reserve.Measure];
        var share = Figures.Format(reserve.RemainingShare, Fraction.Info);
        return $"At that point, the {measure.Port.DisplayName} of {searchCampaign.Instances[measure.Instance].Name} "
            + $"is down to {share} of its base case value.";
    }
}
