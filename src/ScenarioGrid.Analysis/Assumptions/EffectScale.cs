using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The size of a change in the results of a case, on one scale for all objectives and limits.</summary>
/// <remarks>
/// A response is the vector of the point estimates of the objectives and limits, followed by the means of related
/// measures. The size of a change is the largest of these terms:
/// <code>
/// primary objective     |change| / value
/// limit                 |change| / distance of the run's estimate from the limit
/// other objective       0.1 * |change| / value
/// related measure       0.05 * |change| / max(|before|, |after|)
/// </code>
/// A size of 1 therefore doubles the primary objective or uses up the headroom of a limit. The related measures are
/// all losses and forced sales, and the score of importance splitting. They count only if the primary objective or a
/// limit's measure is zero, because they then show which inputs lead towards a loss. The weights are assumed.
/// </remarks>
internal sealed class EffectScale
{
    /// <summary>The size below which a change counts as no effect.</summary>
    public const double Negligible = 0.02;

    private const double OtherObjectiveWeight = 0.1;
    private const double RelatedWeight = 0.05;

    /// <summary>The share of a limit that bounds the denominators from below, so that noise is not magnified.</summary>
    private const double MinShareOfLimit = 0.1;

    private readonly ScreenedCase _case;
    private readonly Campaign _campaign;
    private readonly int[] _related;

    /// <summary>Creates the scale for a case.</summary>
    public EffectScale(ScreenedCase screened)
    {
        _case = screened;
        _campaign = screened.Campaign;
        _related =
        [
            .. _campaign.Measures.Index()
                .Where(m => m.Item.Port.IsLossOrForcedTransfer || m.Index == _campaign.RareEvent?.Measure)
                .Select(m => m.Index),
        ];
    }

    private int CriterionCount => _case.Criteria.Length;

    /// <summary>
    /// Returns the rank of a change among those that deserve more simulations. A change that covers half the distance
    /// to a limit precedes any change that cannot alter the verdict, however large.
    /// </summary>
    public static double GetPriority(double size, double approach) => size / (1 + size) + 2 * approach;

    /// <summary>Returns the response in a result that has no error.</summary>
    public double[] Read(CellResult result)
    {
        var mean = _campaign.Statistics.ToList().IndexOf("mean");
        var related = _related.Select(measure => result.At(measure, mean, _campaign.Statistics.Count));
        return [.. ScreenedCase.ReadCriteria(_campaign, result).Concat(related).Select(estimate => estimate.Value)];
    }

    /// <summary>Returns the size of the change between two responses.</summary>
    public double GetSize(double[] before, double[] after)
    {
        var isFlat = Enumerable.Range(0, CriterionCount)
            .Any(criterion => !IsOtherObjective(criterion) && before[criterion] is 0 or double.NaN);
        return Enumerable.Range(0, isFlat ? before.Length : CriterionCount)
            .Max(index => GetSize(index, before[index], after[index]));
    }

    /// <summary>Returns the size of the change in one entry of a response.</summary>
    public double GetSize(int index, double before, double after)
    {
        if (index >= CriterionCount)
        {
            return RelatedWeight * Compare(before, after, scale: 0);
        }

        var value = _case.Criteria[index].Value;
        if (index >= _campaign.Objectives.Count)
        {
            var limit = _campaign.Limits[index - _campaign.Objectives.Count].Limit;
            return Compare(before, after, Math.Max(Math.Abs(limit - value), MinShareOfLimit * Math.Abs(limit)));
        }

        var objective = _campaign.Objectives[index];
        var scale = _campaign.Limits
            .Where(limit => limit.Measure == objective.Measure && limit.Statistic != "prob")
            .Select(limit => objective.Statistic == "prob" ? 0 : MinShareOfLimit * Math.Abs(limit.Limit))
            .Concat([Math.Abs(value), Math.Abs(before)])
            .Max();
        return (IsOtherObjective(index) ? OtherObjectiveWeight : 1) * Compare(before, after, scale);
    }

    /// <summary>
    /// Returns the largest share of the distance to a limit that a change covers in the direction that would alter the
    /// limit's verdict. It is 0 if there is no such change.
    /// </summary>
    public double GetApproach(double[] before, double[] after)
    {
        var approach = 0.0;
        var verdicts = StressCaseVerdict.Evaluate(_campaign, _case.Criteria);
        var fails = _case.GetVerdict(_case.Criteria) == Verdict.Fail;
        foreach (var (position, limit) in _campaign.Limits.Index())
        {
            var index = _campaign.Objectives.Count + position;
            var isWorse = limit.Sign[0] == '<' ? !(after[index] <= before[index]) : !(after[index] >= before[index]);
            if (fails ? !isWorse && verdicts[position].Verdict == Verdict.Fail : isWorse)
            {
                approach = Math.Max(approach, GetSize(index, before[index], after[index]));
            }
        }

        return approach;
    }

    /// <summary>Returns a change relative to a scale, or to the larger value if there is no scale.</summary>
    private static double Compare(double before, double after, double scale)
    {
        if (before.Equals(after))
        {
            return 0;
        }

        var change = Math.Abs(after - before) / (scale > 0 ? scale : Math.Max(Math.Abs(before), Math.Abs(after)));
        return double.IsFinite(change) ? change : 1;
    }

    private bool IsOtherObjective(int criterion) => criterion > 0 && criterion < _campaign.Objectives.Count;
}
