using System.Collections.Concurrent;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The estimation of market models and their correlations from price histories.</summary>
/// <remarks>
/// Every candidate model is fitted to the first 70 % of the returns and tested on the rest. The Bayesian information
/// criterion of the earlier part ranks the models, and the tests play no part in the ranking. The best model is then
/// fitted to all returns. If it understates a volatility or misses a correlation, the next one is tried. All markets
/// get the same kind, because markets of different kinds share no changes of volatility and cannot be strongly
/// correlated.
/// </remarks>
public sealed class MarketCalibrator
{
    /// <summary>The maximum number of markets.</summary>
    public const int MaxMarkets = 32;

    /// <summary>The largest accepted difference between a simulated and an observed correlation (assumed).</summary>
    private const double CorrelationTolerance = 0.03;

    /// <summary>The lowest accepted ratio of a model's long-run volatility to that of the data (assumed).</summary>
    private const double MinVolatilityRatio = 0.95;

    /// <summary>The ratio of the volatilities above which there is a warning (assumed).</summary>
    private const double MaxVolatilityRatio = 1.15;

    private readonly ComponentCatalog _catalog;
    private readonly IReadOnlyList<MarketHistory> _markets;
    private readonly CancellationToken _stop;
    private readonly List<CalibrationWarning> _warnings = [];
    private readonly ReturnSample[] _samples;
    private readonly int _firstTestBar;

    private MarketCalibrator(
        ComponentCatalog catalog, IReadOnlyList<MarketHistory> markets, bool allowsPeg, CancellationToken stop)
    {
        _catalog = catalog;
        _markets = markets;
        _stop = stop;
        var checks = new PriceHistoryChecks(_warnings, allowsPeg);
        _samples = [.. markets.Select(checks.Convert)];
        _firstTestBar = PriceHistoryChecks.FindFirstTestBar(markets, _samples);
        checks.CheckWindow(markets, _samples);
    }

    /// <summary>The names of the models that can be fitted.</summary>
    public static IReadOnlyList<string> Models => PriceModel.Names;

    /// <summary>Fits markets to prices.</summary>
    /// <param name="markets">Prices with the same first and last bar, as a <see cref="PriceJoin"/> gives.</param>
    /// <param name="model">One of <see cref="Models"/>, or null to select one.</param>
    /// <param name="catalog">The component kinds, which include the built-in markets.</param>
    /// <param name="stop">Cancels the estimation.</param>
    /// <exception cref="PriceFileException">No model can be fitted to the prices.</exception>
    public static MarketCalibration Calibrate(
        IReadOnlyList<MarketHistory> markets, string? model, ComponentCatalog catalog, CancellationToken stop = default)
    {
        ArgumentOutOfRangeException.ThrowIfZero(markets.Count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(markets.Count, MaxMarkets);
        return new MarketCalibrator(catalog, markets, allowsPeg: model is not null, stop)
            .Calibrate(model is null ? Models : [model]);
    }

    private static bool MissesCorrelation(FittedCorrelation pair) =>
        Math.Abs(pair.Simulated - pair.Observed) > CorrelationTolerance;

    private static string DescribeVolatility(FittedMarket market) => $"{market.Name} a volatility of "
        + $"{100 * market.ModelVolatility:0.#} %/yr instead of {100 * market.SampleVolatility:0.#} %/yr";

    private static string DescribeCorrelation(FittedCorrelation pair) =>
        $"{pair.First} and {pair.Second} a correlation of {pair.Simulated:0.00} instead of {pair.Observed:0.00}";

    /// <summary>Describes a volatility that a fit understates or a correlation that it misses, or returns null.
    /// </summary>
    private static string? FindMismatch(Candidate fit) =>
        fit.Markets.Where(market => market.ModelVolatility < MinVolatilityRatio * market.SampleVolatility)
            .Select(DescribeVolatility)
            .FirstOrDefault()
        ?? fit.Correlations.Value.Where(MissesCorrelation).Select(DescribeCorrelation).FirstOrDefault();

    private static IEnumerable<CalibrationWarning> Review(FittedMarket market)
    {
        var bounded = market.Parameters.Where(p => p is { IsAtBound: true, Value: not 0 }).ToList();
        if (bounded.Count > 0)
        {
            yield return new("AT_BOUND", $"{market.Name}: the fit is limited by the bounds "
                + $"{string.Join(", ", bounded.Select(p => $"{p.Info.Name} = {p.Text}"))}; try other bars or models");
        }

        var undetermined = market.Parameters
            .Where(p => p is { IsAtBound: false, FixedBecause: null, StandardError: double.NaN }).ToList();
        if (undetermined.Count > 0)
        {
            yield return new("UNDETERMINED", $"{market.Name}: the data do not determine "
                + $"{string.Join(", ", undetermined.Select(p => p.Info.Name))}; use more data or a simpler model");
        }

        if (market.ModelVolatility / market.SampleVolatility is < MinVolatilityRatio or > MaxVolatilityRatio)
        {
            yield return new("VOLATILITY", $"{market.Kind} gives {DescribeVolatility(market)}; compare another model");
        }

        var rejections = market.Tests.Count(test => test.IsRejected);
        if (rejections > 0)
        {
            var understates = market.Tests.Any(test => test.Outcome == ValueAtRiskOutcome.TooManyExceedances);
            yield return new("REJECTED", $"{market.Name}: {market.Kind} is rejected by {rejections} of "
                + $"{market.Tests.Count} out-of-sample VaR tests{(understates ? " and understates falls" : "")}; do "
                + "not rely on it alone, but add shocks, a crisis or a bootstrap-market");
        }
        else if (market.Tests.Any(test => test.Outcome == ValueAtRiskOutcome.TooFewData))
        {
            yield return new("NOT_TESTED", $"{market.Name}: the test period is too short for some of the VaR tests");
        }
    }

    private MarketCalibration Calibrate(IReadOnlyList<string> models)
    {
        var jobs = models.SelectMany(model => _samples.Select(sample => (Model: model, Sample: sample))).ToList();
        var trials = MapInParallel(jobs.Count, job => RunTrial(jobs[job].Model, jobs[job].Sample))
            .ToLookup(trial => trial.Model);
        var comparison = models.Select(model => Score(model, [.. trials[model]])).OrderBy(score => score.Bic).ToList();

        // A model without fat tails can produce any volatility and correlation, but that is no reason to prefer it.
        var ranking = comparison.Where((score, rank) => rank == 0 || score.Model != "gbm");
        Candidate? best = null;
        foreach (var score in ranking)
        {
            var candidate = FitAll([.. trials[score.Model]]);
            if (FindMismatch(candidate) is null)
            {
                return CreateResult(candidate, best, comparison);
            }

            best ??= candidate;
        }

        return CreateResult(best!, passedOver: null, comparison);
    }

    private T[] MapInParallel<T>(int count, Func<int, T> compute)
    {
        var results = new T[count];
        var options = new ParallelOptions
        {
            CancellationToken = _stop,
            MaxDegreeOfParallelism = Environment.ProcessorCount,
        };
        var indices = Partitioner.Create(Enumerable.Range(0, count), EnumerablePartitionerOptions.NoBuffering);
        Parallel.ForEach(indices, options, index => results[index] = compute(index));
        return results;
    }

    private Trial RunTrial(string model, ReturnSample sample)
    {
        var earlier = sample.Take(_firstTestBar);
        var fit = new MaximumLikelihood(PriceModel.Create(model, earlier), _catalog, _stop).Maximise();
        var tests = ValueAtRiskBacktest.Run(PriceModel.Create(model, sample), fit.Values, _firstTestBar);
        return new Trial(model, fit, fit.Values.Length * LaneMath.Log(earlier.Count) - 2 * fit.LogLikelihood, tests);
    }

    private static ModelScore Score(string model, Trial[] trials) => new(
        model, trials.Sum(trial => trial.Fit.Values.Length), trials.Sum(trial => trial.Fit.LogLikelihood),
        trials.Sum(trial => trial.Bic), Array.ConvertAll(trials, trial => trial.Tests));

    private Candidate FitAll(Trial[] trials)
    {
        var fits = MapInParallel(trials.Length, index => Fit(_markets[index], _samples[index], trials[index]));
        var markets = Array.ConvertAll(fits, fit => fit.Market);
        string[] unconverged = [.. fits.Where(fit => !fit.HasConverged).Select(fit => fit.Market.Name)];
        var matcher = new CorrelationMatcher(_catalog, _samples, _stop);
        return new Candidate(trials[0].Model, markets, unconverged, new(() => matcher.Match(markets)));
    }

    private MarketCalibration CreateResult(Candidate selected, Candidate? passedOver, List<ModelScore> comparison)
    {
        var correlations = selected.Correlations.Value;
        List<CalibrationWarning> warnings = [.. _warnings];
        if (passedOver is not null)
        {
            warnings.Add(new("SELECTION", $"{passedOver.Model} has the lowest BIC, but gives "
                + $"{FindMismatch(passedOver)}; {selected.Model} keeps the volatilities and correlations of the data"));
        }

        warnings.AddRange(selected.Markets.SelectMany(Review));
        warnings.AddRange(selected.Unconverged.Select(market => new CalibrationWarning("NOT_CONVERGED",
            $"{market}: the search ended before it reached the maximum likelihood; try a simpler model")));
        warnings.AddRange(correlations.Where(MissesCorrelation).Select(pair => new CalibrationWarning("CORRELATION",
            $"the fitted markets give {DescribeCorrelation(pair)}; try another model, or fewer markets")));

        var bars = _markets[0].Bars;
        var start = bars.Rows[0].Time;
        var firstTestBar = start + (_firstTestBar + 1) * bars.Step;
        var window = new CalibrationWindow(start, firstTestBar, bars.Rows[^1].Time, bars.Step);
        return new MarketCalibration(selected.Model, window, comparison, selected.Markets, correlations, warnings);
    }

    private (FittedMarket Market, bool HasConverged) Fit(MarketHistory history, ReturnSample sample, Trial trial)
    {
        var model = PriceModel.Create(trial.Model, sample);
        var estimator = new MaximumLikelihood(model, _catalog, _stop);
        var (values, _, hasConverged) = estimator.Maximise(trial.Fit.Values);
        var errors = estimator.ComputeStandardErrors(values);
        ParameterInfo Find(string name) => _catalog.Components[model.Kind].Parameters.Single(p => p.Name == name);
        MarketParameter Describe(int i) => new(Find(estimator.Parameters[i].Name), values[i], errors[i])
        {
            IsAtBound = estimator.IsAtBound(values, i),
        };
        var fixedParameters = model.GetFixedParameters(values)
            .Select(p => new MarketParameter(Find(p.Name), p.Value, double.NaN) { FixedBecause = p.Reason });
        var market = new FittedMarket
        {
            Name = history.Name,
            Kind = model.Kind,
            Returns = sample.Count,
            Spot = history.Bars.Rows[^1].Close,
            SampleVolatility = sample.Volatility,
            ModelVolatility = Math.Sqrt(model.GetLongRunVariance(values)),
            SampleTrend = sample.Mean / sample.BarYears,
            Parameters = [.. Enumerable.Range(1, values.Length - 1).Select(Describe), .. fixedParameters],
            Tests = trial.Tests,
        };
        return (market, hasConverged && trial.Fit.HasConverged);
    }

    /// <summary>The fit of one model to the earlier part of one market, and its tests on the later part.</summary>
    private sealed record Trial(string Model, LikelihoodFit Fit, double Bic, IReadOnlyList<ValueAtRiskTest> Tests);

    /// <summary>The fit of one model to all returns. Its correlations are simulated only if they are needed.</summary>
    private sealed record Candidate(
        string Model, FittedMarket[] Markets, string[] Unconverged, Lazy<List<FittedCorrelation>> Correlations);
}
