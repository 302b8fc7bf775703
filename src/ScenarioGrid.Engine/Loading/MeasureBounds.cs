using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The declared bounds of measures, which hold for all settings and for any horizon.</summary>
/// <param name="instances">The instances of the scenario.</param>
/// <param name="all">All measures.</param>
internal sealed class MeasureBounds(IReadOnlyList<InstanceSpec> instances, MeasureList all)
{
    private readonly ComponentKind[] _kinds = [.. instances.Select(instance => instance.Kind).Distinct()];

    /// <summary>Returns the worst possible value of a limited statistic if it meets the limit, or else null.</summary>
    public double? FindSatisfyingBound(LimitSpec limit)
    {
        var terms = ListTerms(all[limit.Measure]).ToList();
        var bounds = limit.Estimator.GetBounds(terms.Sum(term => term.Low), terms.Sum(term => term.High));
        var worst = limit.IsUpper ? bounds.Highest : bounds.Lowest;
        return double.IsFinite(worst) && limit.Evaluate(Estimate.Exact(worst, 1)).Verdict == Verdict.Pass
            ? worst
            : null;
    }

    private static Interval GetPortBounds(PortInfo port)
    {
        var isTotal = port.Aggregation == Aggregation.Total;
        var canGrowForever = isTotal && port.High > 0;
        return new Interval(
            isTotal && port.Low < 0 ? double.NegativeInfinity : port.Low,
            canGrowForever ? double.PositiveInfinity : port.High);
    }

    private IEnumerable<Interval> ListTerms(MeasureSpec measure)
    {
        if (!measure.IsSum)
        {
            return [GetWidestBounds(measure.Port)];
        }

        var simulated = measure.Terms.Zip(
            measure.Factors, (term, factor) => GetWidestBounds(all[term].Port).Multiply(factor));
        var priced = measure.PricedParameters.Select(GetParameterBounds);
        var figures = measure.FigureTerms.Select(GetFigureBounds);
        return [.. simulated, .. priced, .. figures, new Interval(measure.Offset, measure.Offset)];
    }

    /// <summary>Covers every instance with such a measure, because one may fill a slot or be a substitute.</summary>
    private Interval GetWidestBounds(PortInfo port)
    {
        var namesakes = _kinds.Select(kind => kind.FindPort(port.Name)).OfType<PortInfo>()
            .Where(other => other.Aggregation == port.Aggregation && other.Unit.IsCompatibleWith(port.Unit));
        var bounds = namesakes.Append(port).Select(GetPortBounds).ToList();
        return new Interval(bounds.Min(bound => bound.Low), bounds.Max(bound => bound.High));
    }

    private Interval GetParameterBounds(PricedParameter term)
    {
        var parameter = instances[term.Instance].Kind.Parameters[term.Parameter];
        return new Interval(parameter.Low, parameter.AllowsNone ? Quantity.None : parameter.High).Multiply(term.Price);
    }

    private Interval GetFigureBounds(FigureTerm term)
    {
        var figure = all.Get(term.Name).Figure!;
        return new Interval(figure.Low, figure.High).Multiply(term.Factor);
    }

    private readonly record struct Interval(double Low, double High)
    {
        public Interval Multiply(double factor) => factor switch
        {
            > 0 => new(factor * Low, factor * High),
            < 0 => new(factor * High, factor * Low),
            _ => new(0, 0),
        };
    }
}
