using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The rule that every configuration fills a cap if the campaign varies it, or a switch that governs it.
/// </summary>
/// <remarks>A cap governs loans that do not exist yet. With today's accounts, any cap would pass.</remarks>
internal static class CapFillDefaults
{
    /// <summary>Turns on the switches that fill those caps, unless the campaign sets them itself.</summary>
    public static void Apply(Sweep sweep, BoundScenario system)
    {
        var members = sweep.Axes.SelectMany(axis => axis.Members);
        foreach (var axis in members.Where(axis => axis.Target is AxisTarget.Instance or AxisTarget.SlotParameter))
        {
            if (SlotNames.Find(system.Instances, axis.Owner) is not { } lender)
            {
                continue;
            }

            foreach (var name in FindSwitches(axis, lender.Kind).Except(lender.WrittenParameters))
            {
                if (lender.Kind.IndexOf(name) is >= 0 and var index)
                {
                    lender.Values[index] = 1;
                }
            }
        }
    }

    private static IEnumerable<string> FindSwitches(Axis axis, ComponentKind kind)
    {
        if (axis.Field is "supplyCap" or "borrowCap")
        {
            return [axis.Field == "supplyCap" ? "fillSupplyCap" : "fillBorrowCap"];
        }

        if (kind.Data.OfType<PositionBook>().FirstOrDefault() is not { } book
            || BookSetting.List(book).FirstOrDefault(candidate => candidate.Key == axis.Field) is not { } setting)
        {
            return [];
        }

        return FindCaps(setting, axis, book).Select(cap => book.Pricing is null ? $"fill{cap.Term}" : cap.FillKey);
    }

    private static IEnumerable<BookSetting> FindCaps(BookSetting setting, Axis axis, PositionBook book)
    {
        var supplyCap = new BookSetting(BookTerm.SupplyCap, setting.Asset);
        var borrowCap = new BookSetting(BookTerm.BorrowCap, setting.Asset);
        IEnumerable<BookSetting> OfCollateral() => book.Modes.First(mode => mode.Name == setting.Mode).Collateral
            .Select(asset => supplyCap with { Asset = book.Assets[asset].Name });

        return setting.Term switch
        {
            BookTerm.Frozen => [supplyCap, borrowCap],
            BookTerm.SupplyCap when BookReserves.Get(book).IsDebtBoundBySupplyCap(book.IndexOfAsset(setting.Asset!)) =>
                [supplyCap, borrowCap],
            BookTerm.Borrowable => setting.Mode is null ? [borrowCap] : OfCollateral(),
            BookTerm.Collateral => [supplyCap],
            BookTerm.Ltv when axis.Bounds.Low == 0 => setting.Mode is null ? [supplyCap] : OfCollateral(),
            _ => setting.IsCap ? [setting] : [],
        };
    }
}
