namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Money that is lent: cash, what its owners are owed, interest, and who bears a loss.</summary>
/// <remarks>
/// <code>
/// interest    U = D / (cash + D), kinked rate r(U), index growth n r + n(n-1)/2 r^2 + n(n-1)(n-2)/6 r^3
/// waterfall   reserve, insurance fund, safety stake and minted tokens, then depositors or holders
/// tokens      a dollar of them at the start brings min(move^beta, 1) (1 - impact)
/// </code>
/// <para>All is counted in units of the token that is lent; worth is the dollars that one is reckoned at, and move the
/// price of the collateral over that of the start.</para>
/// </remarks>
public sealed class LoanPool(LoanPool.Parameters p, LoanRules rules, double debtStart) : Part
{
    /// <summary>Utilisation from which on depositors cannot withdraw to speak of.</summary>
    private const double Blocked = 0.995;

    public sealed record Parameters : PartParameters
    {
        /// <summary>Cash in the insurance fund at the start (assumption).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> InsuranceStart { get; init; } = new(1e6);

        /// <summary>Debt over debt and cash at the start (assumption).</summary>
        [Bounds(0.05, 1)] public Quantity<Fraction> UtilisationStart { get; init; } = new(0.7);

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

    public Waterfall Waterfall { get; } = new();

    /// <summary>What depositors are short of, and who pays it.</summary>
    public Cover Cover { get; } = new();

    /// <summary>Share of interest kept by the protocol: a claim, not cash.</summary>
    public Lane<Usd> Reserve { get; } = Lane.State<Usd>();

    /// <summary>What depositors are owed.</summary>
    public Lane<Usd> Deposits { get; } = Lane.State<Usd>();

    /// <summary>Deposits asked back and not paid yet.</summary>
    public Lane<Usd> Waiting { get; } = Lane.State<Usd>();

    /// <summary>Realised bad debt that neither reserve nor fund met.</summary>
    public Lane<Usd> Uncovered { get; } = Lane.State<Usd>();

    /// <summary>Stake that can still be taken, at its price of the start.</summary>
    public Lane<Usd> Stake { get; } = Lane.State<Usd>(p.SafetyStake * p.SafetyShare);

    /// <summary>Tokens that can still be minted, at their price of the start.</summary>
    public Lane<Usd> MintLeft { get; } = Lane.State<Usd>(p.MintCapacity);

    /// <summary>Dollars repaid this tick.</summary>
    [Enters("usd")] public Lane<Usd> UsdIn { get; } = Lane.State<Usd>();

    /// <summary>Dollars lent this tick.</summary>
    [Leaves("usd")] public Lane<Usd> UsdOut { get; } = Lane.State<Usd>();

    /// <summary>Cash that can be borrowed, at the price of the start.</summary>
    [Bounds(0)] [Holds("usd")] public Lane<Usd> Cash { get; } = Lane.Output<Usd>();

    /// <summary>Debt over debt and cash; at 1 depositors cannot withdraw.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>1 while withdrawals wait, or utilisation is so high that nobody can withdraw or borrow.</summary>
    [Bounds(0, 1)] public Lane<Fraction> WithdrawalsBlocked { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Rate borrowers pay.</summary>
    [Bounds(0)] public Lane<PerYear> BorrowRate { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>Rate depositors earn.</summary>
    [Bounds(0)] public Lane<PerYear> SupplyRate { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>Bad debt of liquidated positions, before reserve and insurance.</summary>
    [Bounds(0)] public Lane<Usd> BadDebtRealised { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Reserve and insurance fund.</summary>
    [Bounds(0)] public Lane<Usd> Insurance { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What stake and minted tokens would raise now.</summary>
    [Reserve] [Bounds(0)] public Lane<Usd> Backstop { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Losses met by minting governance tokens so far.</summary>
    [Bounds(0)] public Lane<Usd> Minted { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Share of deposits lost after reserve and insurance.</summary>
    [Bounds(0)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>1 until a loss falls on depositors or holders; its mean times the horizon is the time to
    /// insolvency.</summary>
    [Called("share of time covered")]
    [Bounds(0, 1)] public Lane<Fraction> IsCovered { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>True where there is stake to sell, or tokens to mint.</summary>
    public bool HasTokens { get; } = p.SafetyStake * p.SafetyShare + p.MintCapacity > 0;

    /// <summary>Deposits at the start.</summary>
    public double DepositsStart { get; } = debtStart / p.UtilisationStart;

    /// <summary>Rate of depositors at the start.</summary>
    public Vec SupplyRateStart => rules.SupplyAt(p.UtilisationStart, rules.Borrow.At(p.UtilisationStart));

    public void Start(int i)
    {
        Cash[i] = debtStart * (1 / p.UtilisationStart - 1);
        Deposits[i] = rules.Mints ? debtStart : Cash[i] + debtStart;
        Waterfall.Fund[i] = Insurance[i] = p.InsuranceStart;
        Utilisation[i] = p.UtilisationStart;
    }

    /// <summary>Opens the books of a tick: borrowers take money, or repay it where that is below 0, and whoever covers
    /// depositors pays.</summary>
    public void Open(Vec lent, Vec worth, int i)
    {
        var covered = Cover.CoverPaid[i] / worth;
        Cash[i] += covered - lent;
        Reserve[i] += Vec.Max(covered - Uncovered[i], 0);
        Uncovered[i] = Vec.Max(Uncovered[i] - covered, 0);
        (UsdIn[i], UsdOut[i]) = (covered + Vec.Max(-lent, 0), Vec.Max(lent, 0));
    }

    /// <summary>Interest on all debt falls due.</summary>
    /// <returns>Growth of each debt.</returns>
    public Vec Accrue(Vec debt, double seconds, int i)
    {
        var utilisation = UtilisationOf(debt, i);
        BorrowRate[i] = rules.Borrow.At(utilisation);
        SupplyRate[i] = rules.SupplyAt(utilisation, BorrowRate[i]);
        var growth = RateCurve.Growth(BorrowRate[i], seconds);
        var interest = debt * growth;
        if (rules.Supply is null)
        {
            Reserve[i] += interest * rules.ReserveFactor;
            Deposits[i] += interest * (1 - rules.ReserveFactor);
            return growth;
        }

        var earned = Deposits[i] * RateCurve.Growth(SupplyRate[i], seconds);
        Deposits[i] += earned;
        Reserve[i] += interest - earned;
        return growth;
    }

    public void TakeBack(Vec amount, int i)
    {
        Cash[i] += amount;
        UsdIn[i] += amount;
    }

    /// <summary>Passes a loss down the waterfall: reserve, insurance fund, stake, minted tokens, depositors.</summary>
    public void Bear(Vec loss, Vec worth, Vec move, int i)
    {
        Cash[i] += Waterfall.Bear(ref loss, ref Reserve[i], worth, i);
        if (HasTokens && (loss > 0).Any)
        {
            var (byStake, byMint) = SellTokens(loss, TokenPrice(move) / worth, i);
            Waterfall.InsuranceDraw[i] += byStake * worth;
            Minted[i] += byMint * worth;
            TakeBack(byStake + byMint, i);
            loss -= byStake + byMint;
        }

        Uncovered[i] += loss;
    }

    /// <summary>What a dollar of tokens of the start brings when the collateral has moved by a multiple.</summary>
    public Vec TokenPrice(Vec move) => Vec.Min(LaneMath.Pow(move, p.TokenBeta), 1) * (1 - p.MintImpact);

    /// <summary>Sells stake, and then minted tokens, at a price, until a need is met.</summary>
    public (Vec ByStake, Vec ByMint) SellTokens(Vec needed, Vec price, int i)
    {
        var byStake = Vec.Min(Stake[i] * price, needed);
        var byMint = Vec.Min(MintLeft[i] * price, needed - byStake);
        Stake[i] = Vec.Max(Stake[i] - byStake / price, 0);
        MintLeft[i] = Vec.Max(MintLeft[i] - byMint / price, 0);
        return (byStake, byMint);
    }

    /// <summary>Tells how much is lent.</summary>
    public void PublishUse(Vec debt, int i)
    {
        Utilisation[i] = UtilisationOf(debt, i);
        WithdrawalsBlocked[i] = ((Utilisation[i] >= Blocked) | (Waiting[i] > 0)).AsOne();
        Deposits[i] = rules.Mints ? debt + Uncovered[i] : Deposits[i];
    }

    /// <summary>Tells what stands behind deposits, and what they have lost.</summary>
    public void PublishCover(Vec worth, Vec move, int i)
    {
        Insurance[i] = Vec.Max(Waterfall.Fund[i] + Reserve[i], 0) * worth;
        Cover.Shortfall[i] = Uncovered[i] * worth;
        IsCovered[i] = (Uncovered[i] <= 0).AsOne();
        Haircut[i] = Vec.Where((Uncovered[i] > 0) & (Deposits[i] > 0), Uncovered[i] / Deposits[i]);
        if (HasTokens)
        {
            Backstop[i] = (Stake[i] + MintLeft[i]) * TokenPrice(move);
        }
    }

    private Vec UtilisationOf(Vec debt, int i)
    {
        var all = debt + Cash[i];
        return Vec.Where(all > 0, debt / all);
    }
}
