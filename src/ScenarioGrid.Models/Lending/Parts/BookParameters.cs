using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The parameters for the caps, switches, rates and modes of a book.</summary>
internal static class BookParameters
{
    /// <summary>Returns true if a campaign sets or varies a term of an asset, or of one of its modes.</summary>
    public static bool IsNamed(PositionBook book, BookAsset asset)
    {
        bool Names(string prefix) => book.NamedKeys.Any(key => key.StartsWith(prefix, StringComparison.Ordinal));
        return Names($"assets.{asset.Name}.") || book.Modes.Any(mode =>
            Names($"modes.{mode.Name}.") && mode.Collateral.Any(index => book.Assets[index].Name == asset.Name));
    }

    /// <summary>Creates the parameter of a setting, with the book's value as its default.</summary>
    public static ParameterInfo Create(PositionBook book, BookSetting setting)
    {
        var value = setting.GetValue(book);
        var (low, high) = setting.GetRange(book);
        var unit = setting.GetUnit(book);
        var isKnown = value < Quantity.None;
        var property = FindProperty(setting, setting.Term.ToString());
        return new ParameterInfo(
            setting.Key, unit, Math.Min(low, value), Math.Max(high, isKnown ? value : 0), IsInteger: unit is null,
            Choices: null, value, property)
        {
            AllowsNone = setting.IsCap,
            IsDefaultFromData = isKnown,
            ExclusionReason = isKnown || setting.IsCap
                ? null
                : $"the file of assets gives no {setting.TermName} for {setting.Asset}",
        };
    }

    /// <summary>Adds the terms of every mode, and the switches and rates of the assets that a campaign names.</summary>
    public static void Add(PositionBook book, ParameterChanges changes)
    {
        var named = book.Assets.Where(asset => IsNamed(book, asset)).Select(asset => asset.Name).ToHashSet();
        bool IsWanted(BookSetting setting) => setting switch
        {
            { Asset: null } => true,
            { Mode: null } => named.Contains(setting.Asset),
            _ => book.NamedKeys.Contains(setting.Key),
        };

        foreach (var setting in BookSetting.List(book).Where(IsWanted))
        {
            var parameter = Create(book, setting);
            if (parameter.Property.DeclaringType != typeof(AssetTerms))
            {
                changes.Add(parameter);
            }

            // A lender with one pair has these switches itself.
            if (setting.IsCap && book.Pricing is not null)
            {
                changes.Add(new ParameterInfo(
                    setting.FillKey, Unit: null, Low: 0, High: 1, IsInteger: true, Choices: null, Default: 0,
                    FindProperty(setting, $"Fill{setting.Term}")));
            }
        }
    }

    /// <summary>Returns the errors in the terms of the modes.</summary>
    public static IEnumerable<(string Parameter, string Message)> CheckModes(
        PositionBook book, AddedParameters settings)
    {
        foreach (var mode in book.Modes)
        {
            string GetKey(BookTerm term) => new BookSetting(term, Asset: null, mode.Name).Key;
            var ltv = settings.Find(GetKey(BookTerm.Ltv)) ?? mode.LoanToValue;
            var threshold = settings.Find(GetKey(BookTerm.LiquidationThreshold)) ?? mode.Threshold;
            var bonus = settings.Find(GetKey(BookTerm.LiquidationBonus)) ?? mode.Bonus;
            if (ltv != mode.LoanToValue && ltv > threshold)
            {
                yield return (GetKey(BookTerm.Ltv), $"{GetKey(BookTerm.Ltv)} is {ltv:0.####}; it must be at most the "
                    + $"mode's liquidationThreshold, which is {threshold:0.####}");
            }

            if ((threshold > mode.Threshold || bonus > mode.Bonus) && threshold * (1 + bonus) >= 1)
            {
                yield return (GetKey(BookTerm.LiquidationThreshold), $"(1 + bonus) * threshold of the mode {mode.Name} "
                    + "must be below 1, or every liquidation worsens the position");
            }
        }
    }

    private static System.Reflection.PropertyInfo FindProperty(BookSetting setting, string name) => setting.Mode is null
        ? typeof(AssetTerms).GetProperty(name) ?? typeof(ReserveTerms).GetProperty(name)!
        : typeof(ModeTerms).GetProperty(name)!;
}
