using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Kernel.Options;

/// <summary>The accounts of an options desk or of an exchange, in one underlying at one time.</summary>
/// <param name="accounts">The accounts. There is at least one, and all have the same spot price.</param>
public sealed class OptionDesk(IReadOnlyList<OptionAccount> accounts) : IInputData
{
    /// <summary>The accounts.</summary>
    public IReadOnlyList<OptionAccount> Accounts { get; } = accounts;

    /// <summary>The value of all accounts in dollars.</summary>
    public double Equity { get; } = accounts.Sum(account => account.Equity);

    /// <summary>The positions of all accounts together.</summary>
    public DeskHoldings Holdings { get; } = DeskHoldings.Combine([.. accounts.Select(account => account.Holdings)]);
}
