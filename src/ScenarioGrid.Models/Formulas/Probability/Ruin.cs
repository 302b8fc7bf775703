namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Odds that a fund which lives on premiums is ever short of money for a claim.</summary>
/// <remarks>
/// <code>
/// psi(u) = exp(-theta u / ((1 + theta) mu)) / (1 + theta)        u(psi) = -ln(psi (1 + theta)) (1 + theta) mu / theta
/// </code>
/// <para>Claims come at a constant rate, their sizes are exponential of mean mu, and the premium is 1 + theta times
/// what they cost in the mean; where theta is not above 0, ruin is certain.</para>
/// <para>Source: Cramér and Lundberg; Asmussen and Albrecher, "Ruin Probabilities" (2010), chapter IV.</para>
/// </remarks>
public static class Ruin
{
    /// <summary>Odds of ruin.</summary>
    /// <param name="capital">Money at the start, u.</param>
    /// <param name="claim">Mean claim mu, above 0.</param>
    /// <param name="loading">Premium above the mean cost of claims, theta.</param>
    public static double Odds(double capital, double claim, double loading) =>
        loading > 0 ? LaneMath.Exp(-loading * capital / ((1 + loading) * claim)) / (1 + loading) : 1;

    /// <summary>Money that keeps the odds of ruin at some value; infinite where no money does.</summary>
    public static double Capital(double odds, double claim, double loading) => loading > 0
        ? Math.Max(-LaneMath.Log(odds * (1 + loading)) * (1 + loading) * claim / loading, 0)
        : double.PositiveInfinity;
}
