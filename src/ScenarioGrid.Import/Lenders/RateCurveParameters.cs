using ScenarioGrid.Import.Results;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>A borrow rate that is linear in utilisation on each side of a kink. Rates are fractions per year.</summary>
/// <param name="Kink">The utilisation at the kink.</param>
/// <param name="Base">The rate at a utilisation of 0.</param>
/// <param name="Slope">The increase up to the kink.</param>
/// <param name="SlopeHigh">The further increase up to a utilisation of 1.</param>
internal sealed record RateCurveParameters(double Kink, double Base, double Slope, double SlopeHigh)
{
    /// <summary>Returns the borrow rate at a utilisation.</summary>
    public double GetRate(double utilisation) => utilisation <= Kink && Kink > 0
        ? Base + Slope * utilisation / Kink
        : Base + Slope + SlopeHigh * (utilisation - Kink) / (1 - Kink);

    /// <summary>Returns the curve of a book's asset, or null if a file of assets does not accept its values.</summary>
    public RateCurve? ToCurve()
    {
        // With its kink at either end, the curve is one straight line.
        var halfRise = (GetRate(1) - GetRate(0)) / 2;
        var curve = Kink is 0 or 1
            ? new RateCurve(GetRate(0), Kink: 0.5, halfRise, halfRise)
            : new RateCurve(Base, Kink, Slope, SlopeHigh);
        return curve is { Kink: < 1, Base: <= 1, Slope: >= 0 and <= 1, SlopeHigh: >= 0 and <= 10 } ? curve : null;
    }

    /// <summary>Adds the parameters of cdp-lending. A value outside a parameter's range is limited to it.</summary>
    public void AddTo(ValueList parameters, Origin origin, string source)
    {
        void Add(string name, double value, double min, double max, string unit)
        {
            var limited = Math.Clamp(value, min, max);
            var text = ValueText.Exact(Math.Round(100 * limited, 6)) + unit;
            parameters.Add(limited == value
                ? new ImportedValue(name, text, origin, source)
                : new ImportedValue(name, text, Origin.Assumed, $"{ValueText.Exact(value)} is out of range"));
        }

        Add("rateKink", Kink, 0.05, 0.99, " %");
        Add("rateBase", Base, 0, 1, " %/yr");
        Add("rateSlope", Slope, 0, 2, " %/yr");
        Add("rateSlopeHigh", SlopeHigh, 0, 10, " %/yr");
    }
}
