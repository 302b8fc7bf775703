using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The parameters that pooled lenders have for each asset of a book, with their errors and warnings.</summary>
internal static class AssetParameters
{
    /// <summary>Share of an asset's collateral on terms of its own above which campaigns get a warning.</summary>
    private const double MinShareForWarning = 0.05;

    /// <summary>
    /// Share of the debt without listed deposits from which a file counts as omitting depositors (assumed). Reserves
    /// and old bad debt explain smaller amounts.
    /// </summary>
    private const double MaxUnfundedShare = 0.01;

    /// <summary>Deposits of an asset without loans, as a share of all debt, that matter to an attack.</summary>
    private const double MinIdleShare = 0.1;

    /// <summary>Adapts a lender's parameters to a book in which each factor has an oracle and a venue.</summary>
    /// <param name="book">The book.</param>
    /// <param name="changes">The parameters.</param>
    /// <param name="replaced">The lender's parameters for one collateral, and their counterparts.</param>
    public static void Adapt(
        PositionBook book, ParameterChanges changes, params ReadOnlySpan<(string Name, string PerAsset)> replaced)
    {
        foreach (var (name, perAsset) in replaced)
        {
            changes.Exclude(name, $"each asset of the book has its own value, which assets.NAME.{perAsset} sets");
        }

        changes.Exclude("anticipatesOracle", "borrowers with several assets act only on current oracle prices");
        var holdings = GetHoldings(book);
        foreach (var (index, asset) in book.Assets.Index())
        {
            var supplied = holdings[index].Sum(holding => holding.Supplied) * asset.Price;
            var borrowed = holdings[index].Sum(holding => holding.Borrowed) * asset.Price;
            var isAttackAsset = asset.Name == book.Pricing!.AttackAsset;
            if (supplied + borrowed > 0 || isAttackAsset || BookParameters.IsNamed(book, asset))
            {
                // An attacker's collateral is one more position on the asset's own terms.
                Holding[] attack = isAttackAsset ? [new Holding(index, Supplied: 1, Borrowed: 0, null, null)] : [];
                Add(book, asset, [.. holdings[index], .. attack], changes);
            }
        }

        BookParameters.Add(book, changes);
        LoanChecks.SetPoolDefaults(changes, FindUtilisation(book));
    }

    /// <summary>Returns the listed debt divided by its deposits, or null if the files omit depositors.</summary>
    public static double? FindUtilisation(PositionBook book)
    {
        var debt = 0.0;
        var deposits = 0.0;
        var unfunded = 0.0;
        foreach (var (_, asset, supplied, owed) in BookReserves.Get(book).All.Where(r => r.ListedDebt > 0))
        {
            var borrowed = owed * asset.Price;
            var reserveSize = borrowed + asset.Cash * asset.Price ?? supplied * asset.Price;
            debt += borrowed;
            deposits += Math.Max(reserveSize, borrowed);
            unfunded += Math.Max(borrowed - reserveSize, 0);
        }

        return unfunded < MaxUnfundedShare * debt ? debt / deposits : null;
    }

    /// <summary>Returns true if the listed deposits of an asset cover its listed loans.</summary>
    public static bool IsFunded(double supplied, double borrowed) => borrowed - supplied < MaxUnfundedShare * borrowed;

    /// <summary>Adds the parameters of the two assets of a pair.</summary>
    public static void Adapt(PairBook book, ParameterChanges changes)
    {
        // Without a default, a value that equals the file's limit still replaces the lender's parameter.
        var collateral = book.Collateral with { LoanToValue = null };
        Add(book.Source, collateral, [new Holding(0, Supplied: 1, Borrowed: 0, Threshold: null, Bonus: null)], changes);
        Add(book.Source, book.Debt, [new Holding(0, Supplied: 0, Borrowed: 1, Threshold: null, Bonus: null)], changes);
        BookParameters.Add(book.Source, changes);
    }

    /// <summary>Returns the errors in a book with several factors, and in the terms that a campaign changes.</summary>
    public static IEnumerable<(string Parameter, string Message)> Check(
        PositionBook book, AddedParameters settings, bool bonusFollowsThreshold = false)
    {
        var borrowers = book.Accounts.Count(account => account.Holdings.Any(holding => holding.Borrowed > 0));
        if (borrowers is 0 or > PairBook.MaxRows)
        {
            yield return ("positions", borrowers == 0
                ? "no account has debt; check the column of borrowed amounts"
                : $"the book has {borrowers} rows with debt; set rows to at most {PairBook.MaxRows}");
        }

        foreach (var error in BookParameters.CheckModes(book, settings))
        {
            yield return error;
        }

        foreach (var asset in book.Assets)
        {
            var terms = AssetTerms.Read(asset, settings);
            var threshold = terms.LiquidationThreshold;
            if (terms.Ltv < Quantity.None && terms.Ltv != asset.LoanToValue && terms.Ltv > threshold)
            {
                var name = AssetTerms.GetName(asset, nameof(terms.Ltv));
                yield return (name, $"{name} is {terms.Ltv:0.####}; it must be at most the asset's "
                    + $"liquidationThreshold, which is {threshold:0.####}");
            }

            var isRaised = threshold > asset.Threshold || terms.LiquidationBonus > asset.Bonus;
            var thresholdWithBonus = terms.GetThreshold(null) * (1 + terms.LiquidationBonus);
            if (isRaised && thresholdWithBonus >= 1 && !bonusFollowsThreshold)
            {
                var raised = threshold > asset.Threshold
                    ? nameof(terms.LiquidationThreshold)
                    : nameof(terms.LiquidationBonus);
                yield return (AssetTerms.GetName(asset, raised), $"(1 + bonus) * threshold of {asset.Name} is "
                    + $"{thresholdWithBonus:0.####} and must be below 1, or every liquidation worsens the position");
            }
        }
    }

    /// <summary>Returns warnings about changed terms that have a narrower effect than their names suggest.</summary>
    public static IEnumerable<(string Parameter, string Message)> GetWarnings(Loans.Parameters loans)
    {
        if (loans.Pair is { } pair)
        {
            return PairTerms.Find(loans)!.LoanToValue > pair.Collateral.LoanToValue
                ? [WarnOfRaisedLimit(pair.Collateral)]
                : [];
        }

        if (loans.PricedBook is not { } book)
        {
            return [];
        }

        var holdings = GetHoldings(book);
        return book.Assets.SelectMany((asset, index) => GetWarnings(loans, asset, [.. holdings[index]]));
    }

    /// <summary>Returns a warning if large deposits may be lent, although the files do not say so.</summary>
    public static IEnumerable<(string Parameter, string Message)> WarnOfIdleDeposits(PositionBook? book)
    {
        if (book?.Pricing?.AttackAsset is not { } attackAsset)
        {
            yield break;
        }

        var holdings = GetHoldings(book);
        var debt = book.Assets.Select((asset, index) => holdings[index].Sum(h => h.Borrowed) * asset.Price).Sum();
        bool IsIdle(BookAsset asset, int index) => asset.Name != attackAsset && !BookReserves.Get(book).IsLent(index)
            && asset is { IsBorrowable: null, IsFrozen: false }
            && holdings[index].Sum(holding => holding.Supplied) * asset.Price > MinIdleShare * debt;

        if (book.Assets.Where(IsIdle).FirstOrDefault() is { } idle)
        {
            yield return (FactorPricing.AttackAssetKey, $"no account borrows {idle.Name}, so attackers cannot borrow "
                + "its deposits. State in the column borrowable of the file of assets whether the protocol lends it");
        }
    }

    /// <summary>Returns true if the lender's borrowGap sets the loan-to-value limit of any position.</summary>
    public static bool UsesBorrowGap(PositionBook book, AddedParameters settings)
    {
        var holdings = GetHoldings(book);
        return book.Assets.Index().Any(entry =>
        {
            var terms = AssetTerms.Read(entry.Item, settings);
            var thresholds = holdings[entry.Index].Where(holding => holding.Supplied > 0).Select(h => h.Threshold);
            return (entry.Item.Name == book.Pricing!.AttackAsset ? thresholds.Append(null) : thresholds)
                .Any(own => terms.GetThreshold(own) > 0 && (own is not null || terms.Ltv >= Quantity.None));
        });
    }

    private static IEnumerable<(string Parameter, string Message)> GetWarnings(
        Loans.Parameters loans, BookAsset asset, Holding[] holdings)
    {
        var terms = AssetTerms.Read(asset, loans.AssetSettings);
        var original = AssetTerms.Read(asset, AddedParameters.None);
        var threshold = AssetTerms.GetName(asset, nameof(terms.LiquidationThreshold));
        var ownThreshold = GetOwnShare(holdings, holding => holding.Threshold);
        var ownBonus = GetOwnShare(holdings, holding => holding.Bonus);
        string Describe(string name, double share) =>
            $"{name} does not apply to the {100 * share:0} % of {asset.Name} that has terms of its own (e-mode)";

        if (terms.LiquidationThreshold != asset.Threshold && ownThreshold > MinShareForWarning)
        {
            yield return (threshold, $"{Describe(threshold, ownThreshold)}; {DescribeCut(asset)}");
        }

        if (LoanChecks.RaisesThreshold(loans.Borrowers, terms.GetThreshold(null), asset.Threshold))
        {
            yield return ("borrowersAdapt", LoanChecks.DescribeRaisedThreshold(threshold));
        }

        var ltv = AssetTerms.GetName(asset, nameof(terms.Ltv));
        if (terms.Ltv != original.Ltv && ownThreshold > MinShareForWarning)
        {
            yield return (ltv, Describe(ltv, ownThreshold));
        }

        if (terms.Ltv < Quantity.None && terms.Ltv > original.Ltv && !LendsFreedCredit(loans, asset, terms))
        {
            yield return WarnOfRaisedLimit(asset);
        }

        var bonus = AssetTerms.GetName(asset, nameof(terms.LiquidationBonus));
        if (terms.LiquidationBonus != asset.Bonus && ownBonus > MinShareForWarning)
        {
            yield return (bonus, Describe(bonus, ownBonus));
        }
    }

    private static bool LendsFreedCredit(Loans.Parameters loans, BookAsset asset, AssetTerms terms)
    {
        var today = BookReserves.Get(loans.PricedBook!.Unmerge());
        var index = today[asset.Name].Index;
        return terms.FillSupplyCap && FreedCredit.GetUnrepresented(today, index, BookReserves.OwnTerms, terms.Ltv) > 0;
    }

    private static (string Parameter, string Message) WarnOfRaisedLimit(BookAsset asset)
    {
        var name = AssetTerms.GetName(asset, nameof(AssetTerms.Ltv));
        return (name, $"{name} is above the limit in the file of assets, but the accounts of the book do not borrow "
            + "up to it. It raises capitalEfficiency, and adds risk only through attackers and bots, "
            + "so the change looks safer than it is in the long run");
    }

    private static string DescribeCut(BookAsset asset) =>
        $"{AssetTerms.GetName(asset, nameof(AssetTerms.ThresholdCut))} applies to every position";

    /// <summary>
    /// Returns the listed deposits of an asset less its loans, in dollars. If the loans are larger, the file omits
    /// depositors, and the reserve is assumed to have the default utilisation.
    /// </summary>
    public static double EstimateCash(double supplied, double borrowed)
    {
        if (borrowed == 0)
        {
            return Quantity.None;
        }

        var utilisation = new LoanPool.Parameters().InitialUtilisation.Value;
        return IsFunded(supplied, borrowed) ? Math.Max(supplied - borrowed, 0) : borrowed * (1 / utilisation - 1);
    }

    /// <summary>Returns the holdings of all accounts by the index of their asset.</summary>
    public static ILookup<int, Holding> GetHoldings(PositionBook book) =>
        book.Accounts.SelectMany(account => account.Holdings).ToLookup(holding => holding.Asset);

    /// <summary>Returns the share of the supplied tokens that have their own value of a term.</summary>
    private static double GetOwnShare(Holding[] holdings, Func<Holding, double?> getOwnTerm)
    {
        var own = holdings.Where(holding => getOwnTerm(holding) is not null).Sum(holding => holding.Supplied);
        return own > 0 ? own / holdings.Sum(holding => holding.Supplied) : 0;
    }

    private static void Add(PositionBook book, BookAsset asset, Holding[] holdings, ParameterChanges changes)
    {
        var pledges = Array.FindAll(holdings, holding => holding.Supplied > 0);
        var unpledged = pledges.Length > 0 ? null : $"no account pledges {asset.Name}";
        var allOwn = $"every position in {asset.Name} has terms of its own (e-mode)";
        var thresholdReason = Array.TrueForAll(pledges, holding => holding.Threshold is not null)
            ? unpledged ?? $"{allOwn}, and only thresholdCut applies to those"
            : null;
        var bonusReason = Array.TrueForAll(pledges, holding => holding.Bonus is not null) ? unpledged ?? allOwn : null;
        var unborrowed = holdings.Any(holding => holding.Borrowed > 0) ? null : $"no account borrows {asset.Name}";
        var terms = AssetTerms.Read(asset, AddedParameters.None);

        // The terms of a reserve with totals also govern new loans, whoever holds the asset today.
        var governsNewLoans = book.Pricing is not null && (asset.Supplied is not null || asset.SupplyCap == 0);

        ParameterInfo CreateShare(string property, double value, string? reason) => new(
            AssetTerms.GetName(asset, property), Fraction.Info, Low: 0, High: 1, IsInteger: false, Choices: null, value,
            typeof(AssetTerms).GetProperty(property)!)
        {
            ExclusionReason = governsNewLoans ? null : reason,
            IsDefaultFromData = value < Quantity.None,
        };

        ParameterInfo CreateCap(BookTerm term, string? reason) => BookParameters.Create(book, new(term, asset.Name))
            with { ExclusionReason = governsNewLoans ? null : reason };

        changes.Add(CreateCap(BookTerm.BorrowCap, unborrowed));
        changes.Add(CreateShare(nameof(terms.LiquidationBonus), terms.LiquidationBonus, bonusReason));
        changes.Add(CreateShare(nameof(terms.LiquidationThreshold), terms.LiquidationThreshold, thresholdReason));
        changes.Add(CreateShare(nameof(terms.Ltv), terms.Ltv, thresholdReason) with { AllowsNone = true });
        changes.Add(CreateCap(BookTerm.SupplyCap, unpledged));
        changes.Add(CreateShare(nameof(terms.ThresholdCut), 0, unpledged) with { IsDefaultFromData = false });
    }
}
