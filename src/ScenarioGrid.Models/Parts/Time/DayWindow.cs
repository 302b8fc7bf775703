namespace ScenarioGrid.Models.Parts.Time;

/// <summary>
/// A rolling 24-hour sum in hourly buckets. It is conservative, because an amount stays in the sum for 24 to 25 hours.
/// </summary>
/// <remarks>An amount is spread evenly over the tick in which it is added.</remarks>
public sealed class DayWindow : Part
{
    /// <summary>Number of hourly buckets.</summary>
    public const int Buckets = 25;

    private const double Hour = 3600;

    /// <summary>Share of the tick that falls into each hour that it touches, the newest first.</summary>
    private readonly double[] _shares = new double[Buckets];

    private double _overflowShare;

    /// <summary>Creates an empty window.</summary>
    public DayWindow()
        : this(isUsed: true)
    {
    }

    /// <summary>Creates an empty window. One to which nothing is ever added needs no hourly buckets.</summary>
    internal DayWindow(bool isUsed) => Hours = new(isUsed ? Buckets : 1);

    /// <summary>Amounts added in the current hour and in each of the previous 24.</summary>
    public RingBuffer<Usd> Hours { get; }

    /// <summary>Sum of all hourly buckets.</summary>
    public Lane<Usd> Sum { get; } = Lane.State<Usd>();

    /// <summary>Number of hours of the window that the tick touches.</summary>
    public int TouchedHours { get; private set; }

    /// <summary>Returns the share of the tick that falls into the hour of the given age.</summary>
    public double GetShare(int age) => _shares[age];

    /// <summary>Advances the window to the last hour that the tick touches.</summary>
    public void Begin(in Tick tick)
    {
        var lastHour = Math.Max(Math.Ceiling(tick.End / Hour - 1e-9) - 1, 0);
        Hours.Begin(Math.Max(Math.Ceiling(tick.Start / Hour - 1e-9) - 1, 0), lastHour);
        _overflowShare = 1;
        for (TouchedHours = 0; TouchedHours < Buckets && _overflowShare > 0; TouchedHours++)
        {
            var shareBefore = Math.Max((lastHour - TouchedHours) * Hour - tick.Start, 0) / tick.Seconds;
            _shares[TouchedHours] = _overflowShare - shareBefore;
            _overflowShare = shareBefore;
        }
    }

    /// <summary>Removes the amounts that are more than 24 hours old, and returns their sum.</summary>
    public Vec RemoveExpired(int i)
    {
        for (var age = 0; age < Hours.OpenedCount; age++)
        {
            Sum[i] = Vec.Max(Sum[i] - Hours[age, i], 0);
        }

        return Hours.Open(i, 0);
    }

    /// <summary>Adds an amount to the hour of the given age.</summary>
    public void AddToHour(int age, int i, Vec value)
    {
        Hours[age, i] += value;
        Sum[i] += value;
    }

    /// <summary>
    /// Adds the amount of a tick. Returns the part that has already expired, which is 0 unless the tick is longer than
    /// the window.
    /// </summary>
    public Vec Add(int i, Vec value)
    {
        for (var age = 0; age < TouchedHours; age++)
        {
            Hours[age, i] += value * _shares[age];
        }

        var expired = value * _overflowShare;
        Sum[i] += value - expired;
        return expired;
    }
}
