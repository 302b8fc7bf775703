namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>A moving average of squared log returns, which are measured over intervals of a fixed length.</summary>
/// <remarks>
/// <para>
/// The intervals start at multiples of their length D, whatever the ticks are. The open interval counts with its return
/// so far, so a jump raises the estimate at once.
/// </para>
/// <code>
/// weight   = (1 - 2^(-D / halfLife)) / D
/// variance = weight * (sum of 2^(-age / halfLife) * return^2 over the closed intervals + open return^2)
/// </code>
/// <para>
/// A tick of h seconds that spans several intervals divides its continuous move among them in proportion to time. Each
/// piece of d seconds also receives the variance s^2 * d * (1 - d / h) of a Brownian bridge, where s^2 is the variance
/// of the diffusion. A jump is not divided.
/// </para>
/// <para>Source: Andersen, Bollerslev, Diebold and Labys, "The distribution of realized exchange rate volatility",
/// Journal of the American Statistical Association 96 (2001).</para>
/// </remarks>
public sealed class RealisedVariance : Part
{
    private const double Ln2 = 0.6931471805599453;

    // Share of an interval within which the end of a tick counts as the end of that interval.
    private const double Tolerance = 1e-9;

    private bool _closesInterval;
    private double _decay;
    private double _weight;
    private double _firstShare;
    private double _firstWeight;
    private double _wholeWeight;
    private double _lastShare;
    private double _jumpWeight;
    private double _bridgeWeight;

    /// <summary>Contribution of the closed intervals to the variance per year.</summary>
    public Lane<Number> ClosedVariance { get; } = Lane.State<Number>();

    /// <summary>Log return since the start of the open interval.</summary>
    public Lane<Number> OpenReturn { get; } = Lane.State<Number>();

    /// <summary>Locates the tick among the intervals. Both times are in seconds.</summary>
    public void Begin(in Tick tick, double interval, double halfLife)
    {
        var rate = Ln2 / Math.Max(halfLife, interval);
        var intervalWeight = -LaneMath.Expm1(-rate * interval);
        var first = Math.Floor(tick.Start / interval + Tolerance);
        var last = Math.Floor(tick.End / interval + Tolerance);
        _decay = LaneMath.Exp(-rate * tick.Seconds);
        _weight = intervalWeight * Tick.SecondsPerYear / interval;
        _closesInterval = last > first;
        if (!_closesInterval)
        {
            return;
        }

        var wholeCount = last - first - 1;
        var wholeShare = interval / tick.Seconds;
        _firstShare = Math.Min(((first + 1) * interval - tick.Start) / tick.Seconds, 1);
        _lastShare = Math.Max(1 - _firstShare - wholeCount * wholeShare, 0);
        _firstWeight = _weight * LaneMath.Exp(-rate * (1 - _firstShare) * tick.Seconds);
        var wholeDecays = -LaneMath.Expm1(-rate * wholeCount * interval) / intervalWeight;
        _wholeWeight = _weight * wholeShare * wholeShare * wholeDecays
            * LaneMath.Exp(-rate * _lastShare * tick.Seconds);
        _jumpWeight = (1 - _decay) / tick.Years;
        var squaredShares = _firstShare * _firstShare + wholeCount * wholeShare * wholeShare + _lastShare * _lastShare;
        _bridgeWeight = (1 - _decay) * Math.Max(1 - squaredShares, 0);
    }

    /// <summary>Adds the tick's log return, and returns the variance per year.</summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="logReturn">Log return of the tick, including jumps.</param>
    /// <param name="jump">Part of the return that is due to jumps.</param>
    /// <param name="diffusionVariance">Variance per year of the diffusion.</param>
    public Vec Add(int i, Vec logReturn, Vec jump, Vec diffusionVariance)
    {
        var closed = _decay * ClosedVariance[i];
        var open = OpenReturn[i] + logReturn;
        if (_closesInterval)
        {
            var separateJump = _firstShare < 1 - Tolerance ? jump : 0;
            var move = logReturn - separateJump;
            var first = OpenReturn[i] + _firstShare * move;
            closed += _firstWeight * first * first + _wholeWeight * move * move;
            closed += _jumpWeight * separateJump * separateJump + _bridgeWeight * diffusionVariance;
            open = _lastShare * move;
        }

        ClosedVariance[i] = closed;
        OpenReturn[i] = open;
        return closed + _weight * open * open;
    }
}
