using ScenarioGrid.Models.Parts.Response;

namespace ScenarioGrid.Models.Defences;

/// <summary>Guardians who pause protocols when a price falls too fast or an oracle is off.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds:</para>
/// <code>
/// usual   = exponential average of the price, half of it older than memory
/// alarm   = price below usual (1 - fall), or |ln(oracle / market)| above deviation while the oracle is valid
/// </code>
/// <para>Shapes: every lane is [paths]. A pause begins in the tick after the decision. It stops bad trades and good
/// ones: a lender that is paused in a lasting fall liquidates later, and worse. A halted oracle raises no alarm
/// during the guardians' own pause. Otherwise an oracle that they have paused would keep itself paused.</para>
/// <para>Source: own derivation; the defaults are assumptions.</para>
/// </remarks>
[Component("pause-guard", Family.Defences)]
[Needs("market", "oracle")]
[Needs("targets")]
public sealed class PauseGuard(PauseGuard.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Fall of the price that raises the alarm.</summary>
        [Bounds(0.001, 1)] public Quantity<Fraction> Fall { get; init; } = new(0.2);

        /// <summary>Age at which a price counts half in the usual one.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> Memory { get; init; } = new(3600);

        /// <summary>Distance of the oracle from the market, in ln price, that raises the alarm.</summary>
        [Bounds(0.001, 10)] public Quantity<Number> Deviation { get; init; } = new(0.1);

        /// <summary>Who answers.</summary>
        public ResponderParameters Responders { get; init; } = new();
    }

    private double _forgotten;

    /// <summary>Price that is watched; nobody watches one where no market is named.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price", absent: 1);

    /// <summary>Distance of the oracle from the market, in ln price.</summary>
    public Lane<Number> OracleError { get; } = Lane.Input<Number>("oracle.error", absent: 0);

    /// <summary>1 while the oracle returns a price, 0 while a call to it reverts.</summary>
    public Lane<Fraction> OracleIsValid { get; } = Lane.Input<Fraction>("oracle.isValid", absent: 1);

    /// <summary>1 while the oracle is halted.</summary>
    public Lane<Fraction> OracleIsHalted { get; } = Lane.Input<Fraction>("oracle.isHalted", absent: 0);

    /// <summary>Guardians.</summary>
    public Responders Responders { get; } = new(p.Responders);

    /// <summary>Average of the price.</summary>
    public Lane<UsdPerToken> Usual { get; } = Lane.State<UsdPerToken>(1);

    protected override void Start(in Tick tick, int i) => Usual[i] = Price[i];

    protected override void Begin(in Tick tick)
    {
        _forgotten = -LaneMath.Expm1(-LaneMath.Log(2) * tick.Seconds / p.Memory);
        Responders.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        var isOwnHalt = (OracleIsHalted[i] > 0.5) & (Responders.IsPaused[i] > 0.5);
        var isOff = (OracleIsValid[i] > 0.5) & !isOwnHalt & (Vec.Abs(OracleError[i]) > p.Deviation);
        var alarm = (Price[i] < (1 - p.Fall) * Usual[i]) | isOff;
        Usual[i] += _forgotten * (Price[i] - Usual[i]);

        Responders.Step(tick, i, alarm);
    }
}
