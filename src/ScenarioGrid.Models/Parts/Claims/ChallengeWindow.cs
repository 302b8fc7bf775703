namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>What a challenge window, its watchers and its builders come to.</summary>
/// <remarks>
/// <para>Sources: inclusion lists: EIP-7805 (committee of 16); paid censorship: own derivation of the value recursion,
/// linear in the budget as in Berger et al., "Economic Censorship Games in Fraud Proofs", arXiv:2502.20334; the rest
/// own derivation.</para>
/// </remarks>
public static class ChallengeWindow
{
    /// <summary>Probability that at least one of n watchers is awake: (1 - c)(1 - (1 - a)^n).</summary>
    /// <param name="watchers">Number of watchers n.</param>
    /// <param name="availability">Share of time each is online, a.</param>
    /// <param name="commonCause">Probability c that all are out together.</param>
    public static double Watched(int watchers, double availability, double commonCause) =>
        (1 - commonCause) * (1 - LaneMath.Pow(1 - availability, watchers));

    /// <summary>Probability that no one of n independent watchers, each with hazard l, acts in time w: exp(-n l
    /// w).</summary>
    /// <param name="watchers">Number of watchers.</param>
    /// <param name="hazard">Detections per unit of time of one watcher.</param>
    /// <param name="window">Length of the window in the same unit of time.</param>
    public static double Unnoticed(double watchers, double hazard, double window) =>
        LaneMath.Exp(-watchers * hazard * window);

    /// <summary>Inclusion per slot under an inclusion list: at least one honest member, 1 - (1 -
    /// h)^committee.</summary>
    /// <param name="honest">Share of honest includers h.</param>
    /// <param name="committee">Members of the list committee; 16 in EIP-7805.</param>
    public static double InclusionList(double honest, int committee = 16) => 1 - LaneMath.Pow(1 - honest, committee);

    /// <summary>Budget, as a multiple of the defender's, above which paid censorship wins: T / k.</summary>
    /// <remarks>
    /// With T blocks left, k moves owed and tips returned when censored, the value of the game solves
    /// f(T, k) = f(T, k-1) (1 + f(T-1, k)) / (1 + f(T, k-1)), f(0, k) = 0, f(T, 1) = T; so f(T, k) = T / k, and the
    /// defender's best tip is 1 / k of its budget.
    /// </remarks>
    /// <param name="blocks">Blocks T that the attacker must censor.</param>
    /// <param name="moves">Moves k that the honest side owes, at least 1.</param>
    public static Vec BribeRatio(Vec blocks, Vec moves) => blocks / moves;

    /// <summary>Cost of holding value back for a window, in dollars: V r W / year.</summary>
    /// <param name="value">Value held back in dollars.</param>
    /// <param name="ratePerYear">Cost of capital per year.</param>
    /// <param name="seconds">Length of the window in seconds.</param>
    public static double DelayCost(double value, double ratePerYear, double seconds) =>
        value * ratePerYear * seconds / Tick.YearSeconds;

    /// <summary>Probability that a false claim becomes final.</summary>
    /// <param name="watched">Probability that a watcher is awake.</param>
    /// <param name="miss">Probability that the challenge does not land in the window.</param>
    /// <param name="bug">Probability that the game decides wrongly.</param>
    public static double FraudProbability(double watched, double miss, double bug) =>
        1 - watched * (1 - miss) * (1 - bug);
}
