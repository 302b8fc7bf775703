using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The prices of one asset, and the name of its market in a campaign.</summary>
public sealed record MarketHistory(string Name, PriceBars Bars);

/// <summary>Fitted markets with their correlations and tests.</summary>
/// <param name="Model">The name of the selected model, such as <c>merton</c>.</param>
/// <param name="Window">The period of the data.</param>
/// <param name="Comparison">The models that were fitted to the earlier part of the data, best first.</param>
/// <param name="Markets">The markets, fitted to all the data.</param>
/// <param name="Correlations">The correlation of each pair of markets.</param>
/// <param name="Warnings">Reasons to doubt the result.</param>
public sealed record MarketCalibration(
    string Model,
    CalibrationWindow Window,
    IReadOnlyList<ModelScore> Comparison,
    IReadOnlyList<FittedMarket> Markets,
    IReadOnlyList<FittedCorrelation> Correlations,
    IReadOnlyList<CalibrationWarning> Warnings);

/// <summary>The period of the data. Times are the starts of bars in Unix seconds.</summary>
/// <param name="FirstBar">The first bar.</param>
/// <param name="FirstTestBar">The first bar that was withheld from the selection and used for the tests.</param>
/// <param name="LastBar">The last bar.</param>
/// <param name="BarSeconds">The length of a bar.</param>
public sealed record CalibrationWindow(double FirstBar, double FirstTestBar, double LastBar, double BarSeconds);

/// <summary>A reason to doubt a calibration, with a stable code such as <c>AT_BOUND</c>.</summary>
public sealed record CalibrationWarning(string Code, string Message);

/// <summary>The fit of one model to the earlier part of the data, summed over the markets.</summary>
/// <param name="Model">The name of the model.</param>
/// <param name="Parameters">The number of estimated parameters, including the means.</param>
/// <param name="LogLikelihood">The maximum log-likelihood.</param>
/// <param name="Bic">The Bayesian information criterion. Lower is better.</param>
/// <param name="Tests">The out-of-sample tests of each market.</param>
public sealed record ModelScore(
    string Model, int Parameters, double LogLikelihood, double Bic,
    IReadOnlyList<IReadOnlyList<ValueAtRiskTest>> Tests);

/// <summary>A market whose parameters were estimated from prices.</summary>
public sealed record FittedMarket
{
    public required string Name { get; init; }

    /// <summary>The component kind.</summary>
    public required string Kind { get; init; }

    /// <summary>The number of returns.</summary>
    public required int Returns { get; init; }

    /// <summary>The last closing price.</summary>
    public required double Spot { get; init; }

    /// <summary>The annualised standard deviation of the returns.</summary>
    public required double SampleVolatility { get; init; }

    /// <summary>The long-run volatility of the model, including jumps.</summary>
    public required double ModelVolatility { get; init; }

    /// <summary>The annualised mean log return. It is not carried into the market, whose drift is 0.</summary>
    public required double SampleTrend { get; init; }

    /// <summary>The parameters to set in a campaign.</summary>
    public required IReadOnlyList<MarketParameter> Parameters { get; init; }

    /// <summary>The out-of-sample tests of the model, fitted to the earlier part of the data.</summary>
    public required IReadOnlyList<ValueAtRiskTest> Tests { get; init; }
}

/// <summary>The value of one parameter of a fitted market.</summary>
/// <param name="Info">The component's parameter.</param>
/// <param name="Value">The value in base units.</param>
/// <param name="StandardError">The standard error, or NaN if there is none.</param>
public sealed record MarketParameter(ParameterInfo Info, double Value, double StandardError)
{
    /// <summary>Whether the estimate is the lowest or highest value that was allowed.</summary>
    public bool IsAtBound { get; init; }

    /// <summary>The reason for a value that was set instead of estimated, or null.</summary>
    public string? FixedBecause { get; init; }

    /// <summary>The value as it is written in a campaign, with four significant digits.</summary>
    public string Text => Format(Value);

    /// <summary>Formats a number in the unit of this parameter.</summary>
    public string Format(double value) => Info.Unit!.Suffixes is [var unit, ..] && Info.Unit != Number.Info
        ? $"{QuantityFormat.Number(value / unit.Factor)} {unit.Suffix}"
        : QuantityFormat.Number(value);
}

/// <summary>The correlation of two fitted markets.</summary>
/// <param name="First">The name of one market.</param>
/// <param name="Second">The name of the other.</param>
/// <param name="Value">The correlation of their normal draws, which a campaign sets.</param>
/// <param name="Observed">The correlation of their returns in the data.</param>
/// <param name="StandardError">The standard error of the observed correlation.</param>
/// <param name="Simulated">The correlation of the returns that the fitted markets produce.</param>
public sealed record FittedCorrelation(
    string First, string Second, double Value, double Observed, double StandardError, double Simulated);
