using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>
/// The generator of a component's inputs on one path: a price, reserves that are consistent with it, and simple random
/// processes for all other ports.
/// </summary>
/// <remarks>The constants are arbitrary. They only need to give plausible magnitudes and occasional extremes.</remarks>
internal sealed class SignalGenerator
{
    private const int MaxItems = 16;

    private static readonly string[] SignedFlows = ["netFlow", "orderFlow", "liquidityFlow"];

    /// <summary>Names of cumulative ports, whose values never decrease.</summary>
    private static readonly string[] CumulativePorts = ["stolen", "slashed", "badDebt", "griefBurn"];

    private readonly Random _random;
    private readonly double _volatilityPerTick;
    private readonly double _quietness;
    private readonly int _latency;

    // Pool size and price of each instance in a list slot, relative to those of the first instance.
    private readonly double[] _relativeSize = new double[MaxItems];
    private readonly double[] _relativePrice = new double[MaxItems];

    private double _price;
    private double _reserve;

    /// <param name="random">Random numbers of this path.</param>
    /// <param name="seconds">Length of a tick.</param>
    /// <param name="quietness">From 0 for a busy scenario to 1 for one with few flows and failures.</param>
    /// <param name="latency">Ticks until the result of an order can be read.</param>
    /// <param name="sharedStart">The initial price and base reserve of all paths, or null to draw them.</param>
    public SignalGenerator(
        Random random, double seconds, double quietness, int latency, (double Price, double Reserve)? sharedStart)
    {
        _random = random;
        var volatility = 0.2 + 1.5 * random.NextDouble();
        _volatilityPerTick = Math.Min(volatility * Math.Sqrt(seconds / Tick.SecondsPerYear), 0.2);
        _quietness = quietness;
        _latency = latency;
        var price = LogUniform(1, 1e5);
        var reserve = LogUniform(1e2, 1e7);
        (_price, _reserve) = sharedStart ?? (price, reserve);
        Array.Fill(_relativeSize, 1);
        Array.Fill(_relativePrice, 1);
        for (var item = 1; item < MaxItems; item++)
        {
            _relativeSize[item] = LogUniform(0.03, 1);
            _relativePrice[item] = Math.Exp(0.01 * Normal());
        }
    }

    /// <summary>Moves price and reserves to the next tick.</summary>
    public void Advance()
    {
        var jump = Bernoulli(0.02) ? 0.15 * Normal() : 0;
        _price = Math.Clamp(_price * Math.Exp(_volatilityPerTick * Normal() + jump), 1, 1e5);
        _reserve = Math.Clamp(_reserve * Math.Exp(0.01 * Normal()), 1e2, 1e7);
    }

    /// <summary>Returns the process of one row of a port. Its values can lie outside the valid range.</summary>
    /// <param name="port">An input, inbox, stress input or risk factor.</param>
    /// <param name="item">The index of the source instance in a list slot.</param>
    /// <param name="row">The row of the lane.</param>
    /// <returns>A function from the previous tick's value, which is NaN at first, to the value of this tick.</returns>
    public Func<double, double> GetProcess(PortInfo port, int item, int row)
    {
        var name = port.Route?.Port ?? port.Name;
        return port.Kind switch
        {
            LaneKind.Factor => _ => Normal(),
            LaneKind.StressInput => last => StressInput(port, last),
            LaneKind.Inbox => _ => Flow(port, name),
            _ => GetInputProcess(port, name, item, row),
        };
    }

    private Func<double, double> GetInputProcess(PortInfo port, string name, int item, int row) => name switch
    {
        "latency" => _ => _latency,
        "liquidityScale" or "demandScale" => last => RandomWalk(last, 0.3, 3),
        "reserveBase" => _ => _reserve * _relativeSize[item],
        "reserveQuote" => _ => _reserve * _relativeSize[item] * _price * _relativePrice[item],
        "liquidityMoved" => _ => Bernoulli(0.5) ? 1e12 : -1e12,
        "hasLadder" => _ => _relativeSize[item] is > 0.1 and < 0.5 ? 1 : 0,
        "sellDepths" => _ => Depth(item) * (LadderPoints.SellRoots[row] - 1),
        "buyDepths" => _ => Depth(item) * _price * _relativePrice[item] * (LadderPoints.BuyRoots[row] - 1),
        "fee" => last => double.IsNaN(last) ? 0.02 * _random.NextDouble() * _random.NextDouble() : last,
        _ when port.IsFlag => Flag,
        _ when CumulativePorts.Contains(name) => Accumulate,
        _ when port.Unit == UsdPerToken.Info => _ => _price * _relativePrice[item] * Math.Exp(0.005 * Normal()),
        _ when port.Unit == Fraction.Info => Share,
        _ when port.Unit == Volatility.Info => last => RandomWalk(last, 0.05, 4),
        _ when port.Unit == Gwei.Info => last => RandomWalk(last, 1, 500),
        _ when port.Unit == Gas.Info => last => RandomWalk(last, 1e4, 1e8),
        _ when port.Unit == Second.Info => last => RandomWalk(last, 1, 1e6),
        _ when port.Unit == PerYear.Info => last => RandomWalk(last, 1e-3, 10),
        _ when port.Unit == Count.Info => last => Math.Round(RandomWalk(last, 1, 20)),
        _ when port.Unit == Block.Info => _ => Bernoulli(0.1) ? 0 : Math.Round(LogUniform(1, 100)),
        _ when port.Unit == Token.Info => last => RandomWalk(last, 1e-2, 1e6),
        _ when port.Unit == Number.Info => _ => 0.1 * Normal(),
        _ => last => RandomWalk(last, 1, 1e9),
    };

    private double Accumulate(double last) =>
        (double.IsNaN(last) ? 0 : last) + (Bernoulli(0.95) ? 0 : LogUniform(1, 1e8));

    /// <summary>
    /// Returns the base reserve of the constant-product pool from which the depths at the <see cref="LadderPoints"/>
    /// are computed. It is four times the venue's own reserve, as if the venue concentrated its liquidity.
    /// </summary>
    private double Depth(int item) => 4 * _reserve * _relativeSize[item];

    /// <summary>Generates an inflow, which is usually zero and occasionally large.</summary>
    private double Flow(PortInfo port, string name)
    {
        if (Bernoulli(0.3 + 0.68 * _quietness))
        {
            return 0;
        }

        var isSigned = SignedFlows.Contains(name);
        var amount = port.Unit switch
        {
            var unit when unit == Fraction.Info => _random.NextDouble(),
            var unit when unit == Token.Info => _reserve * LogUniform(1e-6, 0.3),
            var unit when unit == Usd.Info => Math.Min(_reserve * _price * LogUniform(1e-6, 0.3), 1e9),
            _ => LogUniform(1e-2, 1e4),
        };
        return isSigned && Bernoulli(0.5) ? -amount : amount;
    }

    /// <summary>Generates a stress input that is occasionally shocked and later returns to neutral.</summary>
    private double StressInput(PortInfo port, double last)
    {
        var neutral = port.Initial;
        if (double.IsNaN(last) || Bernoulli(0.15))
        {
            return neutral;
        }

        if (!Bernoulli(0.02 + 0.08 * (1 - _quietness)))
        {
            return last;
        }

        if (neutral != 0)
        {
            return LogUniform(0.05, 20);
        }

        return port.Unit == Fraction.Info ? _random.NextDouble() : 0.3 * Normal();
    }

    private double Flag(double last)
    {
        if (last == 1)
        {
            return Bernoulli(0.002 + 0.05 * (1 - _quietness)) ? 0 : 1;
        }

        var setProbability = double.IsNaN(last) ? 0.95 : 0.3;
        return Bernoulli(setProbability) ? 1 : 0;
    }

    private double Share(double last)
    {
        if (double.IsNaN(last) || Bernoulli(0.03))
        {
            return _random.Next(4) switch { 0 => 0, 1 => 1, _ => _random.NextDouble() };
        }

        return Math.Clamp(last + 0.03 * Normal(), 0, 1);
    }

    private double RandomWalk(double last, double low, double high) => double.IsNaN(last) || Bernoulli(0.02)
        ? LogUniform(low, high)
        : Math.Clamp(last * Math.Exp(0.05 * Normal()), low, high);

    private bool Bernoulli(double probability) => _random.NextDouble() < probability;

    private double LogUniform(double low, double high) => low * Math.Pow(high / low, _random.NextDouble());

    private double Normal() =>
        Math.Sqrt(-2 * Math.Log(1 - _random.NextDouble())) * Math.Cos(2 * Math.PI * _random.NextDouble());
}
