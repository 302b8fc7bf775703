using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The rates of an asset against its utilisation, under the current and the proposed terms.</summary>
internal static class RateChart
{
    /// <summary>The height of a clipped chart, as a multiple of the highest rate today or at a kink.</summary>
    private const double Headroom = 1.5;

    /// <summary>The relative change of the highest rate from which the whole curves are drawn.</summary>
    private const double VisibleChange = 0.1;

    /// <summary>Returns the chart, or null if the asset has no rate curve.</summary>
    public static Picture? Create(ChangedAsset asset)
    {
        if (asset.Current.Asset.Rates is not { } current || asset.Proposed.Asset.Rates is not { } proposed)
        {
            return null;
        }

        // The axis starts a little below the kinks and today's utilisation, where the curves matter.
        var today = asset.Current.Utilisation;
        var first = Math.Max((int)(10 * Math.Min(today ?? 1, Math.Min(current.Kink, proposed.Kink))) - 2, 0) * 10;
        var shares = Enumerable.Range(first, 101 - first).Select(percent => percent / 100.0)
            .Union([current.Kink, proposed.Kink]).Order().ToList();
        double GetPosition(double utilisation) => (100 * utilisation - first) / (100 - first);

        // A reserve factor changes only the supply rate.
        var isSupply = current == proposed;
        var picture = new Picture($"{asset.Name} {(isSupply ? "supply" : "borrow")} rate by utilisation");
        double GetRate(BookAsset terms, double u) =>
            terms.Rates!.Value.At(u)[0] * (isSupply ? u * (1 - terms.ReserveFactor) ?? double.NaN : 1);
        double[] GetRates(double u) => [GetRate(asset.Current.Asset, u), GetRate(asset.Proposed.Asset, u)];

        var highest = GetRates(1);
        var ceiling = GetCeiling(GetRates(Math.Max(today ?? 0, Math.Max(current.Kink, proposed.Kink))), highest);
        Curve Trace(string name, Paint paint, BookAsset terms)
        {
            var kink = terms.Rates!.Value.Kink;
            picture.Describe($"{name}: {Figures.Format(GetRate(terms, kink), PerYear.Info)} at a utilisation of "
                + $"{Figures.Format(kink, Fraction.Info)}.");
            var rate = today is { } u ? $": {Figures.Format(GetRate(terms, u), PerYear.Info)} today" : "";
            var points = shares.ConvertAll(share => (GetPosition(share), GetRate(terms, share)));
            return new Curve(name + rate, paint, Clip(points, ceiling));
        }

        Curve[] curves =
            [Trace("Current", Paint.Faint, asset.Current.Asset), Trace("Proposed", Paint.Accent, asset.Proposed.Asset)];
        var chart = new LineChart(picture, PerYear.Info, curves);
        chart.AddPercentTicks(first, last: 100, step: 10);
        chart.AddAxisTitle("Utilisation");
        if (today is { } used)
        {
            chart.AddMark(GetPosition(used), $"today: {Figures.Format(used, Fraction.Info)}");
        }

        if (highest.Max() > ceiling)
        {
            var (before, after) = BookFigures.FormatPair(highest[0], highest[1], PerYear.Info);
            picture.AddNote($"The curves continue to {before} (current) and {after} (proposed) at full utilisation.");
        }

        return picture;
    }

    /// <summary>Returns the highest rate to draw. The steep part is cut off, unless the change lies there.</summary>
    private static double GetCeiling(double[] usual, double[] highest)
    {
        static double GetChange(double[] rates) => 1 - rates.Min() / rates.Max();
        var isClipped = GetChange(usual) > 0 && GetChange(highest) < VisibleChange;
        return isClipped ? Headroom * usual.Max() : double.PositiveInfinity;
    }

    /// <summary>Ends a rising curve at the point where it reaches a ceiling.</summary>
    private static List<(double X, double Y)> Clip(List<(double X, double Y)> points, double ceiling)
    {
        var end = points.FindIndex(point => point.Y > ceiling);
        if (end <= 0)
        {
            return points;
        }

        var below = points[end - 1];
        var share = (ceiling - below.Y) / (points[end].Y - below.Y);
        return [.. points[..end], (below.X + share * (points[end].X - below.X), ceiling)];
    }
}
