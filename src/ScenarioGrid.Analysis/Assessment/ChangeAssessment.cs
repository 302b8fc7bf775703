using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The changes from a baseline cell to another cell, evaluated against limits on those changes.</summary>
/// <param name="Measures">The statistics that an objective or limit uses and that both cells have.</param>
/// <param name="Limits">The verdict of each <see cref="ChangeLimit"/>.</param>
public sealed record ChangeAssessment(IReadOnlyList<ComparedMeasure> Measures, IReadOnlyList<LimitVerdict> Limits)
{
    /// <summary>The overall verdict. It is undecided if no limit fails but at least one is undecided.</summary>
    public Verdict Verdict
    {
        get
        {
            if (Limits.Any(limit => limit.Verdict == Verdict.Fail))
            {
                return Verdict.Fail;
            }

            return Limits.Any(limit => limit.Verdict == Verdict.Undecided) ? Verdict.Undecided : Verdict.Pass;
        }
    }

    /// <summary>Compares two cells.</summary>
    /// <param name="from">The baseline cell.</param>
    /// <param name="to">The other cell.</param>
    /// <param name="limits">Limits on the changes. Both cells must have the statistics that they name.</param>
    /// <param name="haveSameSettings">
    /// True if the cells have the same settings and seed. Identical estimates then differ by exactly zero, without
    /// sampling error.
    /// </param>
    public static ChangeAssessment Compute(
        ComparedCell from, ComparedCell to, IReadOnlyList<ChangeLimit> limits, bool haveSameSettings)
    {
        ArgumentNullException.ThrowIfNull(from);
        ArgumentNullException.ThrowIfNull(to);
        var names = from.Columns.Criteria.Concat(to.Columns.Criteria)
            .Select(criterion => (criterion.Measure, criterion.Statistic))
            .Concat(limits.Select(limit => (limit.Measure, limit.Statistic)))
            .Distinct();
        var measures = names.Select(name => ComparedMeasure.Compute(from, to, name.Measure, name.Statistic))
            .OfType<ComparedMeasure>()
            .Select(m => haveSameSettings && m.From == m.To ? m with { Difference = Estimate.Exact(0, m.To.Paths) } : m)
            .ToList();
        var verdicts = limits.Select(limit =>
            limit.Evaluate(measures.First(m => m.Measure == limit.Measure && m.Statistic == limit.Statistic)));
        return new ChangeAssessment(measures, [.. verdicts]);
    }
}
