using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The exact figures of one case, as the campaign's measures and limits name them.</summary>
/// <param name="plan">The plan of the campaign.</param>
/// <param name="settings">The settings of the case.</param>
/// <param name="stress">The stressed state in which routes are priced, or null for the start.</param>
public sealed class CaseFigures(ScenarioPlan plan, double[] settings, StressedState? stress = null)
{
    /// <summary>The stored size of a figure that is unknown or that nothing bounds.</summary>
    private const double Unbounded = 1e30;

    /// <summary>The figures and routes of all instances.</summary>
    public ExactAnalysis Analysis => field ??= new(plan, settings, stress);

    /// <summary>The stored figures of the case, or null to compute them.</summary>
    internal StoredFacts? Facts { get; init; }

    /// <summary>True if the case meets the constraints between parameters. Otherwise it has no figures.</summary>
    public bool IsValid => !plan.Campaign.Instances
        .SelectMany((spec, index) => spec.Kind.Check(plan.GetParameterValues(index, settings))).Any();

    /// <summary>Returns the value of a figure without its factor, or null if it is unknown.</summary>
    /// <remarks>It is that of the slot's occupant or of the substitute, if there is one.</remarks>
    public double? GetValue(FigureTerm term)
    {
        if (Facts is not null)
        {
            return Facts.GetFigure(term);
        }

        var value = Analysis.FindFigure(GetOwner(term), term.Figure)?.Compute();
        return value is double.NaN ? null : value;
    }

    /// <summary>Returns true if a limit bounds a figure of an instance from above, alone or in a sum.</summary>
    /// <remarks>No other test sees a stressed figure, so under stress the limits must also hold.</remarks>
    public bool IsLimited(string instance, string figure)
    {
        var measures = plan.Campaign.Measures;
        bool Bounds(LimitSpec limit) => measures[limit.Measure].FigureTerms
            .Any(term => limit.AdverseSign * term.Factor > 0 && term.Figure == figure && GetOwner(term) == instance);
        bool Holds(LimitSpec limit) => limit.Evaluate(
            Estimate.Exact(measures[limit.Measure].Offset + Sum(measures[limit.Measure]), 1)).Verdict == Verdict.Pass;
        var limits = plan.Campaign.Limits.Where(Bounds).ToList();
        return limits.Count > 0 && (stress is null || limits.TrueForAll(Holds));
    }

    /// <summary>Returns the finite total of the figures within a measure. An unknown one breaches a limit.</summary>
    internal double Sum(MeasureSpec measure)
    {
        var total = measure.FigureTerms.Sum(term => term.Factor * GetValue(term) ?? double.NaN);
        return double.IsNaN(total) ? GetAdverseSign(measure) * Unbounded : Math.Clamp(total, -Unbounded, Unbounded);
    }

    private string GetOwner(FigureTerm term) => plan.WiringVariants.ResolveInstance(term.Owner, settings);

    private int GetAdverseSign(MeasureSpec measure)
    {
        var index = plan.Campaign.IndexOfMeasure(measure.Name);
        if (plan.Campaign.Limits.FirstOrDefault(candidate => candidate.Measure == index) is { } limit)
        {
            return limit.AdverseSign;
        }

        return plan.Campaign.Objectives.Any(objective => objective.Measure == index && objective.Maximise) ? -1 : 1;
    }
}
