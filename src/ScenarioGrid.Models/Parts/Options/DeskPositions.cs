using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Parts.Options;

/// <summary>The value and the Greeks of a desk's positions, for a vector of paths.</summary>
/// <param name="Value">Value of the coins and options, plus the profit on the futures since the start, in dollars.
/// </param>
/// <param name="GrossOptionValue">Value of the long options plus that of the short options, in dollars.</param>
/// <param name="Delta">Derivative of the value with respect to the spot price, in coins.</param>
/// <param name="Gamma">Change of the delta per 100 % price move, in coins.</param>
/// <param name="Vega">Change of the value per unit of volatility, in dollars.</param>
/// <param name="Theta">Change of the options' value per year, in dollars.</param>
public readonly record struct DeskValue(Vec Value, Vec GrossOptionValue, Vec Delta, Vec Gamma, Vec Vega, Vec Theta);

/// <summary>The coins, futures and options of a file, which are held until they expire.</summary>
/// <remarks>
/// <para>P is the spot price and T the time to expiry. The suffix 0 marks a value at the start:</para>
/// <code>
/// forward    = P * (forward0 / P0)^(T / T0)
/// volatility = volatility of the surface * quoted volatility0 / volatility of the surface0
/// </code>
/// <para>
/// Each option therefore starts at its own quote, whatever the error of the surface. A perpetual keeps its ratio to the
/// spot price and pays no funding. All contracts settle in dollars.
/// </para>
/// </remarks>
/// <param name="holdings">The positions, or null if there is no file.</param>
/// <param name="smile">The implied volatilities.</param>
public sealed class DeskPositions(DeskHoldings? holdings, Smile smile) : Part
{
    /// <summary>Shortest tick that an expiry demands, in seconds.</summary>
    private const double MinTickLimit = 600;

    private readonly DeskOption[] _options = [.. holdings?.Options.OrderBy(option => option.Years).ToList() ?? []];
    private readonly DeskFuture[] _futures = [.. holdings?.Futures ?? []];
    private readonly double _initialSpot = holdings?.Spot ?? 1;
    private readonly double _coins = holdings?.Coins ?? 0;

    /// <summary>Ratio of each option's forward to the spot price at the end of the tick.</summary>
    private readonly double[] _optionBases = new double[holdings?.Options.Count ?? 0];

    /// <summary>Ratio of each future's price to the spot price at the end of the tick.</summary>
    private readonly double[] _futureBases = new double[holdings?.Futures.Count ?? 0];

    private double _startYears;
    private double _endYears;
    private double _nextTickYears;

    /// <summary>Quoted volatility of each option, divided by that of the surface at the start.</summary>
    public Lane<Number> VolatilityRatio { get; } = Lane.State<Number>(1, holdings?.Options.Count ?? 1);

    /// <summary>Share of the positions that has not been closed.</summary>
    public Lane<Fraction> HeldShare { get; } = Lane.State<Fraction>(1);

    /// <summary>Number of long and short options that have not expired, in coins, before any are closed.</summary>
    public double GrossOptions { get; private set; }

    /// <summary>Returns the limit that keeps the error in the time to the first expiry below 5 %.</summary>
    public TickLimit GetTickLimit() => new(
        Math.Max(0.05 * _options[0].Years * Tick.SecondsPerYear, MinTickLimit),
        "its options expire only at the end of a tick");

    /// <summary>Marks every option at its quote at the start of a run.</summary>
    public void Open(in Tick tick, int i)
    {
        SetTime(startSeconds: 0, endSeconds: 0, nextSeconds: tick.Seconds);
        HeldShare[i] = 1;
        for (var c = 0; c < _options.Length; c++)
        {
            var option = _options[c];
            var years = GetYearsLeft(option);
            var variance = smile.At(i, years).Variance(LaneMath.Log(option.Strike / option.Forward));
            VolatilityRatio[c, i] = option.Volatility / Vec.Sqrt(variance / years);
        }
    }

    /// <summary>Updates the times to expiry and the forwards, which are the same on all paths.</summary>
    public void Begin(in Tick tick) => SetTime(tick.Start, tick.End, tick.NextSeconds);

    /// <summary>Returns the payoff in dollars of the contracts that expire in this tick.</summary>
    public Vec Settle(int i, Vec price)
    {
        var payoff = Vec.Zero;
        foreach (var option in _options)
        {
            if (ExpiresInThisTick(option.Years))
            {
                payoff += option.Size * Vec.Max(option.CallPutSign * (price - option.Strike), 0);
            }
        }

        foreach (var future in _futures)
        {
            if (ExpiresInThisTick(future.Years))
            {
                payoff += future.Size * (price - future.Price);
            }
        }

        return HeldShare[i] * payoff;
    }

    /// <summary>Values the positions that have not expired at a spot price, as if none had been closed.</summary>
    public DeskValue Evaluate(int i, Vec price, Volatilities volatilities = Volatilities.Present)
    {
        var (value, grossOptionValue, delta, gamma, vega, theta) = EvaluateCoinsAndFutures(price);
        var slice = default(SmileSlice);
        var sliceYears = 0.0;
        for (var c = 0; c < _options.Length; c++)
        {
            var option = _options[c];
            if (option.Years <= _endYears)
            {
                continue;
            }

            // The options are sorted by expiry, and those of one expiry share a smile.
            var years = GetYearsLeft(option);
            slice = years == sliceYears ? slice : smile.At(i, years, volatilities);
            sliceYears = years;

            var forward = price * _optionBases[c];
            var variance = slice.Variance(LaneMath.Log(option.Strike / forward));
            var volatility = VolatilityRatio[c, i] * Vec.Sqrt(variance / years);
            var greeks = OptionGreeks.Compute(forward, option.Strike, years, volatility, 0, 0, option.CallPutSign);
            value += option.Size * greeks.Value;
            grossOptionValue += Math.Abs(option.Size) * greeks.Value;
            delta += option.Size * _optionBases[c] * greeks.Delta;
            gamma += option.Size * _optionBases[c] * greeks.Gamma * forward;
            vega += option.Size * greeks.Vega;
            theta += option.Size * greeks.Theta;
        }

        return new DeskValue(value, grossOptionValue, delta, gamma, vega, theta);
    }

    private DeskValue EvaluateCoinsAndFutures(Vec price)
    {
        var delta = _coins;
        var entryValue = 0.0;
        for (var f = 0; f < _futures.Length; f++)
        {
            var future = _futures[f];
            if (future.Years is null || future.Years > _endYears)
            {
                delta += future.Size * _futureBases[f];
                entryValue += future.Size * future.Price;
            }
        }

        return new DeskValue { Value = delta * price - entryValue, Delta = delta };
    }

    private void SetTime(double startSeconds, double endSeconds, double nextSeconds)
    {
        _startYears = startSeconds / Tick.SecondsPerYear;
        _endYears = endSeconds / Tick.SecondsPerYear;
        _nextTickYears = nextSeconds / Tick.SecondsPerYear;
        GrossOptions = 0;
        for (var c = 0; c < _options.Length; c++)
        {
            _optionBases[c] = ComputeBasis(_options[c].Forward, _options[c].Years);
            GrossOptions += _options[c].Years > _endYears ? Math.Abs(_options[c].Size) : 0;
        }

        for (var f = 0; f < _futures.Length; f++)
        {
            _futureBases[f] = ComputeBasis(_futures[f].Price, _futures[f].Years);
        }
    }

    private double ComputeBasis(double initialForward, double? initialYears)
    {
        var shareOfTimeLeft = initialYears is { } years ? Math.Max(1 - _endYears / years, 0) : 1;
        return LaneMath.Pow(initialForward / _initialSpot, shareOfTimeLeft);
    }

    private bool ExpiresInThisTick(double? years) => years > _startYears && years <= _endYears;

    /// <summary>Returns the time to expiry. It covers at least the next tick, for which the option is held.</summary>
    private double GetYearsLeft(DeskOption option) => Math.Max(option.Years - _endYears, _nextTickYears);
}
