namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Tokens that a protocol can sell to bear a loss: a stake of others, then newly minted ones.</summary>
/// <remarks>
/// <code>
/// price = min((P / P0)^beta, 1) (1 - impact)          of a dollar of tokens at the start, P that of the collateral
/// </code>
/// </remarks>
public sealed class TokenBackstop(TokenBackstop.Parameters p) : Part
{
    public sealed record Parameters : PartParameters
    {
        /// <summary>Value of the stake that stands behind the insurance fund at the start: a safety module (assumption:
        /// none).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> SafetyStake { get; init; } = new(0);

        /// <summary>Share of that stake that may be taken (Aave: 20 to 30 %, unverified).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> SafetyShare { get; init; } = new(0.3);

        /// <summary>Value of governance tokens that can be minted, at the first price (assumption: none).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> MintCapacity { get; init; } = new(0);

        /// <summary>Share lost when stake or minted tokens are sold (assumption).</summary>
        [Bounds(0, 0.9)] public Quantity<Fraction> MintImpact { get; init; } = new(0.1);

        /// <summary>Fall of the log-price of these tokens per fall of that of the collateral (assumption).</summary>
        [Bounds(0, 5)] public Quantity<Number> TokenBeta { get; init; } = new(1.5);
    }

    /// <summary>Stake that can still be taken, at its price of the start.</summary>
    public Lane<Usd> Stake { get; } = Lane.State<Usd>();

    /// <summary>Tokens that can still be minted, at their price of the start.</summary>
    public Lane<Usd> MintLeft { get; } = Lane.State<Usd>();

    /// <summary>What stake and minted tokens would raise now.</summary>
    [Reserve] [Bounds(0)] public Lane<Usd> Backstop { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>True where there is anything to sell.</summary>
    public bool Exists { get; } = p.SafetyStake * p.SafetyShare + p.MintCapacity > 0;

    public void Start(int i) => (Stake[i], MintLeft[i]) = (p.SafetyStake * p.SafetyShare, p.MintCapacity);

    /// <summary>What a dollar of tokens of the start brings when the collateral has moved by a multiple.</summary>
    public Vec Price(Vec move) => Vec.Min(LaneMath.Pow(move, p.TokenBeta), 1) * (1 - p.MintImpact);

    /// <summary>Sells stake, and then minted tokens, at a price, until a need is met.</summary>
    public (Vec ByStake, Vec ByMint) Sell(Vec needed, Vec price, int i)
    {
        var byStake = Vec.Min(Stake[i] * price, needed);
        var byMint = Vec.Min(MintLeft[i] * price, needed - byStake);
        Stake[i] = Vec.Max(Stake[i] - byStake / price, 0);
        MintLeft[i] = Vec.Max(MintLeft[i] - byMint / price, 0);
        return (byStake, byMint);
    }
}
