using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The rule that every configuration fills a cap if the campaign writes it, or varies a setting that governs it.
/// </summary>
/// <remarks>
/// A cap governs loans that do not exist yet. With today's accounts, any cap would pass. The cap's own switch overrides
/// this rule, and so does the lender's switch for the caps of its book.
/// </remarks>
internal static class CapFillDefaults
{
    /// <summary>Fills the caps that the instances write, and those that their own switches ask for.</summary>
    public static void ApplyToWritten(BoundScenario system)
    {
        foreach (var instance in system.Instances)
        {
            var caps = instance.WrittenParameters.Where(name => FillSwitches.Find(instance.Kind, name) is not null);
            foreach (var cap in caps)
            {
                FillGovernedCaps(instance, cap, range: null);
            }

            if (FindBook(instance) is { Pricing: not null } book)
            {
                var requested = ListRequested(book, instance.Kind, name => IsSetTo(instance, name, 1));
                requested.ForEach(cap => TurnOn(instance, cap.FillKey));
            }
        }
    }

    /// <summary>Fills the caps that some axes set or govern.</summary>
    public static void ApplyToVaried(IEnumerable<Axis> axes, BoundScenario system, DiagnosticBag problems)
    {
        var members = axes.SelectMany(axis => axis.Members);
        foreach (var axis in members.Where(axis => axis.Target is AxisTarget.Instance or AxisTarget.SlotParameter))
        {
            if (SlotNames.Find(system.Instances, axis.Owner) is not { } instance)
            {
                continue;
            }

            TurnOn(instance, FillSwitches.FindRequired(instance.Kind, axis.Field));
            FillGovernedCaps(instance, axis.Field, (axis.Bounds.Low, axis.Bounds.High));
            if (FindBook(instance) is { Pricing: not null } book
                && ListRequested(book, instance.Kind, name => name == axis.Field) is [var example, ..])
            {
                problems.Add(system.Locations[instance.Name], "RANGE", $"{instance.Name}.{axis.Field} selects the "
                    + "defaults of the assets' switches, so it cannot vary; set it in the instance, or vary a switch "
                    + $"such as {instance.Name}.{example.FillKey}");
            }
        }
    }

    /// <summary>Returns the caps of a book that its accounts use, and for which the lender's switch is on.</summary>
    public static List<BookSetting> ListRequested(PositionBook book, ComponentKind kind, Predicate<string> isOn)
    {
        var caps = BookSetting.List(book).Where(setting => setting.IsCap).GroupBy(cap => cap.Term);
        var requested = caps.Where(alike => FillSwitches.FindCommon(kind, alike.Key) is { } name && isOn(name));
        return [.. requested.SelectMany(alike => alike).Where(cap => IsInUse(cap, book))];
    }

    private static bool IsInUse(BookSetting cap, PositionBook book)
    {
        if (cap.GetValue(book) is Quantity.None)
        {
            return false;
        }

        if (cap.Asset is null)
        {
            return book.Unmerge().Accounts.Any(account => account.Mode == cap.Mode);
        }

        var reserve = BookReserves.Get(book)[cap.Asset];
        return (cap.Term == BookTerm.SupplyCap ? reserve.ListedSupply : reserve.ListedDebt) > 0;
    }

    private static void FillGovernedCaps(InstanceSpec instance, string parameter, (double Low, double High)? range)
    {
        if (FindBook(instance) is not { } book
            || BookSetting.List(book).FirstOrDefault(candidate => candidate.Key == parameter) is not { } setting)
        {
            TurnOn(instance, FillSwitches.Find(instance.Kind, parameter));
            return;
        }

        foreach (var cap in FindCaps(setting, range, book))
        {
            var common = FillSwitches.FindCommon(instance.Kind, cap.Term);
            if (!IsSetTo(instance, common, 0))
            {
                TurnOn(instance, book.Pricing is null ? common : cap.FillKey);
            }
        }
    }

    private static PositionBook? FindBook(InstanceSpec instance) =>
        instance.Kind.Data.OfType<PositionBook>().FirstOrDefault();

    private static bool IsSetTo(InstanceSpec instance, string? name, double value) => name is not null
        && instance.WrittenParameters.Contains(name) && instance.Values[instance.Kind.IndexOf(name)] == value;

    private static void TurnOn(InstanceSpec instance, string? name)
    {
        if (name is not null && !IsSetTo(instance, name, 0) && instance.Kind.IndexOf(name) is >= 0 and var index)
        {
            instance.Values[index] = 1;
        }
    }

    private static IEnumerable<BookSetting> FindCaps(
        BookSetting setting, (double Low, double High)? range, PositionBook book)
    {
        var supplyCap = new BookSetting(BookTerm.SupplyCap, setting.Asset);
        var borrowCap = new BookSetting(BookTerm.BorrowCap, setting.Asset);
        IEnumerable<BookSetting> OfCollateral() => book.Modes.First(mode => mode.Name == setting.Mode).Collateral
            .Select(asset => supplyCap with { Asset = book.Assets[asset].Name });
        IEnumerable<BookSetting> OfSubject() => setting.Mode is null ? [supplyCap] : OfCollateral();

        bool FreesCredit(string asset, double ltv)
        {
            var today = BookReserves.Get(book.Unmerge());
            var mode = setting.Mode ?? BookReserves.OwnTerms;
            return FreedCredit.GetUnrepresented(today, book.IndexOfAsset(asset), mode, Math.Min(ltv, 1)) > 0;
        }

        return setting.Term switch
        {
            BookTerm.Frozen => [supplyCap, borrowCap],
            BookTerm.SupplyCap when BookReserves.Get(book).IsDebtBoundBySupplyCap(book.IndexOfAsset(setting.Asset!)) =>
                [supplyCap, borrowCap],
            BookTerm.Borrowable => setting.Mode is null ? [borrowCap] : OfCollateral(),
            BookTerm.Collateral => [supplyCap],
            BookTerm.Ltv when range is { Low: 0 } => OfSubject(),
            BookTerm.Ltv when range is { High: var ltv } => OfSubject().Where(cap => FreesCredit(cap.Asset!, ltv)),
            _ => setting.IsCap ? [setting] : [],
        };
    }
}
