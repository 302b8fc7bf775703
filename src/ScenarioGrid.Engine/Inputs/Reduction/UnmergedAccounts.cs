using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>The single accounts of a <see cref="ReducedBook"/>.</summary>
/// <param name="Accounts">The accounts.</param>
/// <param name="Rows">The maximum number of rows with debt after merging.</param>
internal sealed record UnmergedAccounts(IReadOnlyList<BookAccount> Accounts, int Rows) : IUnmergedAccounts
{
    /// <inheritdoc/>
    public IReadOnlyList<BookAccount> Merge(PositionBook book) => ReducedBook.Create(book, Rows).Book.Accounts;
}
