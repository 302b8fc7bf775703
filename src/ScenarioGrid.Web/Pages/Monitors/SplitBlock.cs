using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The split of sales by a registered router, for its page and the console.</summary>
public static class SplitBlock
{
    private const string Scope = "Each sale is one liquidation in a calm market, within one block and without gas. "
        + "What is left unsold is beyond the router's capacity, the venues' depth, or the slippageLimit, which bounds "
        + "the marginal price and not the average. A random or rotating policy shows one of its choices.";

    /// <summary>Asks for the split if an instance is a router, or if the user gave a size.</summary>
    /// <param name="registry">The registry.</param>
    /// <param name="status">The instance.</param>
    /// <param name="sale">The size as the user typed it, such as "2.5M", or null.</param>
    /// <param name="caller">The user.</param>
    /// <exception cref="GridException">INVALID.</exception>
    public static async Task<RouterSplit?> ReadAsync(
        IRegistryService registry, InstanceStatus status, string? sale, Caller caller)
    {
        try
        {
            double? size = string.IsNullOrWhiteSpace(sale) ? null : ParseSale(sale.Trim());
            var isRouter = status is { Category: InstanceCategory.Venue, Venues: not null };
            return isRouter || size is not null ? await registry.GetSplitAsync(status.Id, size, caller) : null;
        }
        catch (FormatException e)
        {
            throw new GridException(GridErrorCode.Invalid, $"sale: {e.Message}");
        }
    }

    /// <summary>Creates the block, which has a column for each sale.</summary>
    public static TextBlock Create(RouterSplit split)
    {
        TextValue[] CreateRow(string label, Func<RoutedSale, string> format) =>
            [label, .. split.Sales.Select(sale => (TextValue)format(sale))];
        static string FormatShare(RoutedSale sale) =>
            sale.Sold > 0 ? Figures.Format(sale.Cost / sale.Sold, Fraction.Info) : "-";
        var legs = split.Venues.Select((venue, index) => CreateRow(
            $"to {venue.Name}", sale => venue.IsUsed ? Figures.FormatDollars(sale.Legs[index]) : "left out"));
        TextValue[][] rows =
        [
            .. legs, CreateRow("sold at once", sale => Figures.FormatDollars(sale.Sold)),
            CreateRow("left unsold", sale => Figures.FormatDollars(Math.Max(0, Math.Round(sale.Size - sale.Sold)))),
            CreateRow("cost, with fees", sale => Figures.FormatDollars(sale.Cost)),
            CreateRow("average slippage", FormatShare),
        ];
        var table = TextTable.FromValues(["sale", .. split.Sales.Select(s => Figures.FormatDollars(s.Size))], rows);
        var problems = split.Venues.Where(venue => venue.Problem is not null).Select(venue => new TextNote(
            "Warning", $"{venue.Name} {(venue.IsUsed ? "may have changed" : "is left out")}: {venue.Problem}."));
        return new TextBlock("split", "Split of a sale today", [table], [.. problems, new TextNote("Scope", Scope)]);
    }

    /// <summary>Reads dollars as reports print them. An amount has no minutes, so "2.5m" means millions.</summary>
    private static double ParseSale(string text) => LendingPolicy.ParseDollars(WhatIfChoice.ToFileSyntax(text switch
    {
        [.. var number, 'm' or 'b'] => number + char.ToUpperInvariant(text[^1]),
        [.. var number, 'K'] => number + 'k',
        _ => text,
    }));
}
