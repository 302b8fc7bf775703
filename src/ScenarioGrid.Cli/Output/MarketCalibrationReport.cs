using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>The presentation of fitted markets as tables, as JSON and as YAML that a campaign can include.</summary>
/// <param name="result">The fitted markets.</param>
/// <param name="origins">The file of each market.</param>
internal sealed class MarketCalibrationReport(MarketCalibration result, IReadOnlyList<DataOrigin> origins)
{
    private string Period => $"Bars of {FormatDuration(result.Window.BarSeconds)} from "
        + $"{PriceBars.FormatTime(result.Window.FirstBar)} to {PriceBars.FormatTime(result.Window.LastBar)} UTC.";

    private string TestStart => PriceBars.FormatTime(result.Window.FirstTestBar);

    /// <summary>Prints the comparison of models, the estimates and the tests.</summary>
    public void Print(Terminal terminal)
    {
        void PrintSection(string title, string[] headings, IEnumerable<TextValue[]> rows)
        {
            Terminal.WriteLine();
            terminal.WriteParagraph(title);
            terminal.WriteTable(headings, rows);
        }

        terminal.WriteParagraph(Period);
        if (result.Comparison.Count > 1)
        {
            PrintSection($"Models fitted to the bars before {TestStart} (a lower BIC is better):",
                ["model", "parameters", "log-likelihood", "BIC above best", "VaR tests rejected", ""],
                result.Comparison.Select(GetCells));
        }

        foreach (var market in result.Markets)
        {
            PrintSection($"{market.Name}: {market.Kind}. {DescribeSample(market)}",
                ["parameter", "value", "standard error"],
                market.Parameters.Select(p => new TextValue[] { p.Info.Name, p.Text, DescribeError(p) }));
        }

        if (result.Correlations.Count > 0)
        {
            PrintSection("Correlations:", ["markets", "in the data", "standard error", "simulated", "of the draws"],
                result.Correlations.Select(GetCells));
        }

        PrintSection($"Value at risk (VaR) of falls, fitted before {TestStart} and tested from then on:",
            ["market", "VaR", "periods", "exceeded", "expected", "Kupiec p", "Christoffersen p", "result"],
            result.Markets.SelectMany(market => market.Tests.Select(test => GetCells(market, test))));
    }

    /// <summary>Returns the markets and their correlations as YAML, with the evidence in comments.</summary>
    public string ToYaml()
    {
        List<string> lines =
        [
            Comment("Markets fitted by scenariogrid calibrate, by maximum likelihood. The drift is 0."),
            Comment(Period),
            Comment($"The VaR tests use a fit to the bars before {TestStart}, and the bars from then on."),
            .. result.Warnings.Select(warning => Comment($"Warning {warning.Code}: {warning.Message}")),
            $"version: {CampaignFile.Version}",
            "scenario:",
            "  instances:",
        ];
        lines.AddRange(result.Markets.Zip(origins).SelectMany(pair => ToYaml(pair.First, pair.Second)));
        if (result.Correlations.Count > 0)
        {
            lines.Add("  correlations:");
            lines.AddRange(result.Correlations.Select(pair =>
                $"    - {{between: [{pair.First}, {pair.Second}], correlation: {QuantityFormat.Number(pair.Value)}}}  "
                + Comment($"returns: {pair.Observed:0.000} in the data (standard error {pair.StandardError:0.000}), "
                    + $"{pair.Simulated:0.000} simulated")));
        }

        return string.Join('\n', lines) + "\n";
    }

    /// <summary>Returns the results in base units, for serialisation as JSON.</summary>
    public object ToDocument() => new
    {
        result.Model,
        FirstBar = FormatIsoTime(result.Window.FirstBar),
        FirstTestBar = FormatIsoTime(result.Window.FirstTestBar),
        LastBar = FormatIsoTime(result.Window.LastBar),
        result.Window.BarSeconds,
        Comparison = result.Comparison.Select(score => new
        {
            score.Model,
            score.Parameters,
            score.LogLikelihood,
            score.Bic,
            RejectedTests = CountRejections(score),
        }),
        Markets = result.Markets.Zip(origins, ToDocument),
        Correlations = result.Correlations.Select(pair => new
        {
            Between = new[] { pair.First, pair.Second },
            Correlation = pair.Value,
            pair.Observed,
            pair.StandardError,
            pair.Simulated,
        }),
        result.Warnings,
    };

    private static object ToDocument(FittedMarket market, DataOrigin origin) => new
    {
        market.Name,
        market.Kind,
        origin.File,
        Sha256 = origin.Hash,
        market.Returns,
        market.Spot,
        market.SampleVolatility,
        market.ModelVolatility,
        market.SampleTrend,
        IsRejected = market.Tests.Any(test => test.IsRejected),
        Parameters = market.Parameters.Select(parameter => new
        {
            parameter.Info.Name,
            parameter.Value,
            parameter.StandardError,
            IsEstimated = parameter.FixedBecause is null,
            parameter.IsAtBound,
        }),
        ValueAtRiskTests = market.Tests.Select(test => new
        {
            test.HorizonSeconds,
            test.Confidence,
            test.Periods,
            test.Exceedances,
            test.KupiecPValue,
            test.IndependencePValue,
            test.ChristoffersenPValue,
            test.Outcome,
        }),
    };

    private static IEnumerable<string> ToYaml(FittedMarket market, DataOrigin origin)
    {
        const string Indent = "      ";
        yield return $"    {market.Name}:";
        yield return Indent + Comment($"{origin.File}, SHA-256 {origin.Hash}");
        yield return Indent + Comment(DescribeSample(market));
        foreach (var test in market.Tests)
        {
            yield return Indent + Comment($"VaR {DescribeLevel(test)}: exceeded in {test.Exceedances} of "
                + $"{test.Periods} periods, Kupiec p {FormatPValue(test.KupiecPValue)}, Christoffersen p "
                + $"{FormatPValue(test.ChristoffersenPValue)}, {DescribeOutcome(test)}");
        }

        yield return $"{Indent}kind: {market.Kind}";
        yield return $"{Indent}spot: {QuantityFormat.Exact(market.Spot, UsdPerToken.Info)}  # the last close";
        foreach (var parameter in market.Parameters)
        {
            var label = double.IsNaN(parameter.StandardError) ? "" : "standard error ";
            var comment = Comment(parameter.FixedBecause ?? label + DescribeError(parameter));
            yield return $"{Indent}{parameter.Info.Name}: {parameter.Text}  {comment}";
        }
    }

    private static string Comment(string text) => CampaignSource.ToComment(text).TrimEnd();

    private static string DescribeSample(FittedMarket market) =>
        $"{market.Returns} returns with a volatility of {100 * market.SampleVolatility:0.#} %/yr (model: "
        + $"{100 * market.ModelVolatility:0.#} %/yr). Their trend of {100 * market.SampleTrend:0} %/yr is not used.";

    private static string DescribeError(MarketParameter parameter) => parameter switch
    {
        { FixedBecause: not null } => "not estimated",
        { IsAtBound: true } => "at its bound",
        { StandardError: double.NaN } => "not determined",
        _ => parameter.Format(QuantityFormat.Rounded(parameter.StandardError, 2)),
    };

    private static string DescribeLevel(ValueAtRiskTest test) =>
        $"{100 * test.Confidence:0} % over {FormatDuration(test.HorizonSeconds)}";

    private static string DescribeOutcome(ValueAtRiskTest test) => test.Outcome switch
    {
        ValueAtRiskOutcome.TooManyExceedances => "rejected: too many",
        ValueAtRiskOutcome.TooFewExceedances => "rejected: too few",
        ValueAtRiskOutcome.DependentExceedances => "rejected: not independent",
        ValueAtRiskOutcome.TooFewData => "too few periods",
        _ => "not rejected",
    };

    private static string FormatDuration(double seconds) => seconds switch
    {
        TimeSpan.SecondsPerMinute => "1 min",
        TimeSpan.SecondsPerHour => "1 h",
        TimeSpan.SecondsPerDay => "1 d",
        _ => QuantityFormat.Text(seconds, Second.Info),
    };

    private static string FormatIsoTime(double time) => PriceBars.FormatTime(time).Replace(' ', 'T') + "Z";

    private static string FormatPValue(double value) => value < 0.001 ? "<0.001" : $"{value:0.000}";

    private static int CountRejections(ModelScore score) => score.Tests.Sum(tests => tests.Count(t => t.IsRejected));

    private static TextValue[] GetCells(FittedCorrelation pair) =>
    [
        $"{pair.First}, {pair.Second}", $"{pair.Observed:0.000}", $"{pair.StandardError:0.000}",
        $"{pair.Simulated:0.000}", $"{pair.Value:0.000}",
    ];

    private static TextValue[] GetCells(FittedMarket market, ValueAtRiskTest test) =>
    [
        market.Name, DescribeLevel(test), $"{test.Periods}", $"{test.Exceedances}", $"{test.ExpectedExceedances:0.0}",
        FormatPValue(test.KupiecPValue), FormatPValue(test.ChristoffersenPValue), DescribeOutcome(test),
    ];

    private TextValue[] GetCells(ModelScore score) =>
    [
        score.Model, $"{score.Parameters}", $"{score.LogLikelihood:0.0}", $"{score.Bic - result.Comparison[0].Bic:0.0}",
        $"{CountRejections(score)} of {score.Tests.Sum(tests => tests.Count)}",
        score.Model == result.Model ? "selected" : "",
    ];
}
