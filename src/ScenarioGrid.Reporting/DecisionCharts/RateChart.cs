using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The rates of an asset against its utilisation, under the current and the proposed terms.</summary>
internal static class RateChart
{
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
        Curve Trace(string name, Paint paint, BookAsset terms)
        {
            var curve = terms.Rates!.Value;
            double GetRate(double u) => curve.At(u)[0] * (isSupply ? u * (1 - terms.ReserveFactor) ?? double.NaN : 1);

            picture.Describe($"{name}: {Figures.Format(GetRate(curve.Kink), PerYear.Info)} at a utilisation of "
                + $"{Figures.Format(curve.Kink, Fraction.Info)}.");
            return new Curve(name, paint, shares.ConvertAll(share => (GetPosition(share), GetRate(share))));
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

        return picture;
    }
}
