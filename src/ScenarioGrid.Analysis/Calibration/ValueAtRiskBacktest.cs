namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The out-of-sample test of a price model's value at risk for falls of the price.</summary>
/// <remarks>The parameters stay fixed. The forecast for a period uses the hidden state that was filtered from the
/// returns before it. Periods do not overlap, and periods with a gap are omitted.</remarks>
internal static class ValueAtRiskBacktest
{
    private const int MinDays = 30;

    private static readonly double[] Confidences = [0.95, 0.99];

    /// <summary>Tests the forecasts for one bar and, if the data allow, for one day.</summary>
    /// <param name="model">The model of the whole sample.</param>
    /// <param name="values">Parameter values that were estimated without the test period.</param>
    /// <param name="firstBar">The first bar of the test period.</param>
    public static List<ValueAtRiskTest> Run(PriceModel model, double[] values, int firstBar)
    {
        var sample = model.Sample;
        List<int> horizons = [1];
        if (sample.GetBarsPerDay() is { } day && sample.Aggregate(day, firstBar).Count(double.IsFinite) >= MinDays)
        {
            horizons.Add(day);
        }

        var predictStates = model.PredictStates(values);
        var tests = new List<ValueAtRiskTest>();
        foreach (var bars in horizons)
        {
            var distributions = new ReturnDistribution?[model.StateCount];
            ReturnDistribution GetDistribution(int state) => distributions[state] ??=
                new(model.GetCharacteristicFunction(values, state, bars), sample.Deviation * Math.Sqrt(bars));
            double ComputeRank(int bar, double logReturn) => predictStates(bar)
                .Select((weight, state) => weight > 0 ? weight * GetDistribution(state).Cdf(logReturn) : 0)
                .Sum();

            // A fall exceeds the value at risk if the forecast probability of a lower return is below the tail's.
            var ranks = sample.Aggregate(bars, firstBar).Index().Where(period => double.IsFinite(period.Item))
                .Select(period => ComputeRank(firstBar + period.Index * bars, period.Item))
                .ToList();
            tests.AddRange(Confidences.Select(confidence => new ValueAtRiskTest(
                bars * sample.BarSeconds, confidence, ranks.ConvertAll(rank => rank < 1 - confidence))));
        }

        return tests;
    }
}
