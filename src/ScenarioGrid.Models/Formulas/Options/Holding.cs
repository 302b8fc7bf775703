namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>A position in a listed option. A portfolio lists them in the order of expiry and strike.</summary>
/// <param name="Contract">Index of the option among all that are listed.</param>
/// <param name="Size">Contracts held; negative when short.</param>
public readonly record struct Holding(int Contract, double Size)
{
    /// <summary>Removes the leading positions in contracts below an index from a portfolio, and returns them.</summary>
    internal static ReadOnlySpan<Holding> TakeBelow(ref ReadOnlySpan<Holding> portfolio, int endContract)
    {
        var count = 0;
        while (count < portfolio.Length && portfolio[count].Contract < endContract)
        {
            count++;
        }

        var taken = portfolio[..count];
        portfolio = portfolio[count..];
        return taken;
    }
}
