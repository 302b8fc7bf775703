using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Parameters of a pool's liquidity providers.</summary>
public sealed record ProviderParameters : PartParameters
{
    /// <summary>
    /// Hurdle rate: the yield that liquidity providers require on top of their loss to arbitrageurs. For a pegged pair,
    /// the default is 2 % per year (assumed, not calibrated).
    /// </summary>
    [DisplayName("hurdle rate")]
    [Bounds(0, 10)] public Quantity<PerYear> Hurdle { get; init; } = new(0.08);

    /// <summary>
    /// Gap between the net yield and the hurdle rate at which liquidity moves at about three quarters of its maximum
    /// speed (assumed, not calibrated).
    /// </summary>
    [Bounds(0.001, 10)] public Quantity<PerYear> HurdleScale { get; init; } = new(0.08);

    /// <summary>
    /// Maximum rate at which providers voluntarily add or remove liquidity. The default is 0.3 per day.
    /// </summary>
    [Bounds(0, 3650)] public Quantity<PerYear> LiquiditySpeed { get; init; } = new(0.3 * 365);

    /// <summary>Half-life of the moving average of the fee yield that providers observe.</summary>
    [DelaysNoLosses]
    [Bounds(60, 2_592_000)] public Quantity<Second> FeeYieldHalfLife { get; init; } = new(86_400);
}

/// <summary>
/// Liquidity providers, who add liquidity when fees exceed their loss to arbitrageurs by more than a hurdle rate, and
/// remove it otherwise.
/// </summary>
/// <remarks>
/// <para>
/// In a tick of h years, both reserves are multiplied by the growth factor. m is the liquidity multiplier of shocks and
/// regimes. The fee yield is the pool's annualised fee income divided by its value, smoothed with the half-life
/// feeYieldHalfLife. The loss rate is the annual loss to arbitrageurs divided by the pool's value.
/// </para>
/// <code>
/// excess yield  = fee yield - loss rate - hurdle
/// growth factor = m(t) / m(t-1) * exp(liquiditySpeed * h * tanh(excess yield / hurdleScale))
/// </code>
/// </remarks>
public sealed class LiquidityProviders(ProviderParameters p) : Part
{
    /// <summary>Largest share of the pool that can be withdrawn in one tick.</summary>
    private const double MaxWithdrawalShare = 0.95;

    /// <summary>Share of the pool's initial value that always remains.</summary>
    private const double MinRemainingShare = 1e-6;

    private double _seconds;
    private double _smoothingWeight;
    private double _annualisedWeight;

    /// <summary>Value of both reserves to add in this tick. A negative value is a withdrawal.</summary>
    public Lane<Usd> LiquidityFlow { get; } = Lane.Inbox<Usd>();

    /// <summary>
    /// Value of the liquidity actually added in this tick, negative for a withdrawal. It is 0 while the venue is not
    /// trading.
    /// </summary>
    public Lane<Usd> LiquidityMoved { get; } = Lane.Output<Usd>();

    /// <summary>Liquidity multiplier that has been applied to the reserves so far.</summary>
    public Lane<Number> AppliedMultiple { get; } = Lane.State<Number>(1);

    /// <summary>Smoothed annual fee income, divided by the pool's value.</summary>
    public Lane<PerYear> FeeYield { get; } = Lane.State<PerYear>();

    /// <summary>True if providers move liquidity in response to their net yield.</summary>
    public bool RespondToYield => p.LiquiditySpeed > 0;

    public void Start(int i, double yield) => FeeYield[i] = yield;

    public void Begin(in Tick tick)
    {
        if (tick.Seconds == _seconds)
        {
            return;
        }

        _seconds = tick.Seconds;
        _smoothingWeight = -LaneMath.Expm1(-LaneMath.Log(2) * tick.Seconds / p.FeeYieldHalfLife);
        _annualisedWeight = _smoothingWeight / tick.Years;
    }

    /// <summary>
    /// Returns the growth factor of the reserves on paths where the venue is up, given the target liquidity multiplier
    /// and the annual loss to arbitrageurs as a share of the pool's value.
    /// </summary>
    public Vec Growth(in Tick tick, int i, Mask up, Vec targetMultiple, Vec lossRate)
    {
        var factor = targetMultiple / AppliedMultiple[i];
        if (RespondToYield)
        {
            var excess = FeeYield[i] - lossRate - p.Hurdle;

            // tanh(x) = (exp(2x) - 1) / (exp(2x) + 1)
            var exp2x = LaneMath.Exp(Vec.Clamp(excess * (2 / p.HurdleScale), -40.0, 40));
            factor *= LaneMath.Exp(p.LiquiditySpeed * tick.Years * ((exp2x - 1) / (exp2x + 1)));
        }

        AppliedMultiple[i] = Vec.Select(up, targetMultiple, AppliedMultiple[i]);
        return Vec.Select(up, factor, 1);
    }

    /// <summary>
    /// Returns the value that other components add to the pool (negative for a withdrawal), within the withdrawal
    /// limits.
    /// </summary>
    public Vec ApplyExternalFlow(int i, Mask up, Vec value, double initialValue)
    {
        var minFlow = Vec.Max(-MaxWithdrawalShare * value, MinRemainingShare * initialValue - value);
        return LiquidityMoved[i] = Vec.Where(up, Vec.Max(LiquidityFlow[i], Vec.Min(minFlow, 0)));
    }

    /// <summary>Updates the smoothed fee yield with a tick's fees.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void RecordFees(int i, Vec fees, Vec value) =>
        FeeYield[i] = FeeYield[i] * (1 - _smoothingWeight) + _annualisedWeight * fees / value;
}
