namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// A StableSwap curve expressed as the balance x of the first coin and the total balance y of all other coins, both
/// valued at par.
/// </summary>
/// <remarks>
/// The invariant D and the amplification Ann are defined in <see cref="StableSwap"/>. The parameter d is always D.
/// Pools take the implementing struct as a type argument, so that a two-coin pool avoids the iterations that more coins
/// need.
/// </remarks>
internal interface IStableCurve<TSelf>
    where TSelf : struct, IStableCurve<TSelf>
{
    /// <summary>Creates the curve for an amplification above 1 and a number of coins that includes the first.</summary>
    static abstract TSelf Create(double ann, int coins);

    /// <summary>
    /// Computes the invariant D of positive balances, or NaN if the iteration does not converge. As the guess, pass the
    /// previous D if the balances changed little, and otherwise their sum.
    /// </summary>
    Vec Invariant(Vec x, Vec y, Vec guess);

    /// <summary>Returns the price of the first coin in any of the others, before fees.</summary>
    Vec Price(Vec x, Vec y, Vec d);

    /// <summary>Returns the balance of the first coin, given the total balance of the others.</summary>
    Vec FirstBalance(Vec y, Vec d);

    /// <summary>Returns the total balance of the other coins, given the balance of the first.</summary>
    Vec OtherBalances(Vec x, Vec d);

    /// <summary>
    /// Swaps the first coin for the others, before fees. Returns the output and the remaining balance of the others,
    /// each with full precision even when it is tiny.
    /// </summary>
    (Vec Out, Vec Left) Sell(Vec input, Vec x, Vec y, Vec d);

    /// <summary>
    /// Swaps the other coins for the first, before fees. Returns the output and the remaining balance of the first
    /// coin.
    /// </summary>
    (Vec Out, Vec Left) Buy(Vec input, Vec x, Vec y, Vec d);

    /// <summary>
    /// Returns the balances, in units of D, at which the first coin has the given positive price, or NaN if the search
    /// does not converge.
    /// </summary>
    /// <param name="price">Price of the first coin.</param>
    /// <param name="ratio">
    /// Warm start for the search. Pass 1 at first and then keep the updated value, so that nearby prices need fewer
    /// steps.
    /// </param>
    (Vec First, Vec Others) BalancesAtPrice(Vec price, ref Vec ratio);

    /// <summary>Returns the results of <see cref="BalancesAtPrice"/> on both sides of the spot price.</summary>
    CurveRung RungAt(Vec priceBelow, Vec priceAbove, ref Vec ratioBelow, ref Vec ratioAbove);

    /// <summary>
    /// Returns the amount of the first coin that the pool absorbs per unit fall in its log price, along the curve. The
    /// result and the balances are in units of D.
    /// </summary>
    Vec Elasticity(Vec x, Vec y);
}

/// <summary>The balances, in units of D, that one rung of a ladder of depths needs.</summary>
internal readonly record struct CurveRung(Vec FirstBelow, Vec OthersBelow, Vec OthersAbove);
