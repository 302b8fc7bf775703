using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Assumes a price factor for each asset. No chain has this information.</summary>
/// <remarks>
/// Only widely used stablecoins near 1 USD are constant. Every other large asset gets its own factor, so that it can
/// lose its peg. Small assets share a factor with those that have the same peg according to <see cref="PegEvidence"/>,
/// which keeps the campaign of a market with many reserves manageable.
/// </remarks>
internal sealed class PriceFactorChoice
{
    private const string Dollar = BookAsset.DollarFactor;
    private const string SharedVolatile = "ALT";
    private const string SharedPrefix = "OTHER";

    /// <summary>The share of the book's value from which an asset gets its own factor.</summary>
    private const double MinOwnShare = 0.01;

    private const double MaxStablecoinDeviation = 0.02;
    private const int MaxNameLength = 32;

    private readonly IReadOnlyList<Erc20Token> _tokens;
    private readonly PositionBook _book;
    private readonly double[] _values;
    private readonly Dictionary<int, string> _given = [];
    private readonly LenderOptions _options;

    /// <param name="tokens">The tokens, in the order of the book's assets.</param>
    /// <param name="book">The book. Its present factors are ignored.</param>
    /// <param name="options">The user's factors, and those of an earlier import.</param>
    /// <exception cref="ImportException">The user's choice has an unknown symbol or an invalid factor.</exception>
    public PriceFactorChoice(IReadOnlyList<Erc20Token> tokens, PositionBook book, LenderOptions options)
    {
        _tokens = tokens;
        _book = book;
        _options = options;
        _values = [.. AssetExposure.Compute(book).Select(total => total.Supplied + total.Borrowed)];
        foreach (var (symbol, factor) in options.Follows)
        {
            if (!IsValid(factor) || !factor.All(char.IsAsciiLetterOrDigit))
            {
                throw new ImportException(ImportFailure.InvalidInput,
                    $"--follows {symbol}: the name of a price factor must have at most {MaxNameLength} letters and "
                    + "digits, and cannot be 'chain' or 'lending'");
            }

            // A token may be delisted after the first import, which must not stop the later ones.
            if (options.EarlierFactors.Count == 0 || IsListed(symbol))
            {
                _given[FindAsset(tokens, symbol, "--follows")] = factor.ToUpperInvariant();
            }
        }
    }

    /// <summary>Returns the index of the token that an option names. Case is ignored.</summary>
    /// <exception cref="ImportException">There is no such token.</exception>
    public static int FindAsset(IReadOnlyList<Erc20Token> tokens, string symbol, string option)
    {
        var symbols = tokens.Select(token => token.Symbol).ToList();
        var index = symbols.FindIndex(name => name.Equals(symbol, StringComparison.OrdinalIgnoreCase));
        return index >= 0 ? index : throw new ImportException(ImportFailure.InvalidInput,
            $"{option}: the lender has no asset {Diagnostic.Quote(symbol)}{Suggestion.Text(symbol, symbols)}; "
            + $"the assets are {string.Join(", ", symbols)}");
    }

    /// <summary>Returns the book with its factors, and adds each choice and each open question to a result.</summary>
    public PositionBook Apply(ImportResult result)
    {
        var separate = WithFactors(NameFactors());
        var ownPegs = PegEvidence.Assess(separate, AssetExposure.Compute(separate));
        var choices = separate.Assets.Select((asset, index) => Choose(index, asset.Factor, ownPegs)).ToList();

        // A book has one spelling of each factor, and campaigns use the earlier one.
        var spellings = _options.EarlierFactors.Values.ToHashSet(StringComparer.OrdinalIgnoreCase);
        var book = WithFactors(choices.Select(c => spellings.TryGetValue(c.Factor, out var kept) ? kept : c.Factor));
        var pegs = PegEvidence.Assess(book);
        foreach (var (index, asset) in book.Assets.Index())
        {
            var hasOwnFactor = asset.Factor == separate.Assets[index].Factor;
            var peg = pegs.GetValueOrDefault(asset.Factor);
            var model = peg is not null && (hasOwnFactor || IsLarge(index)) ? $"; {peg.Description}" : "";
            result.Factors.Assume(asset.Name, asset.Factor, choices[index].Reason + model);
            if (HasLeftPar(index, asset))
            {
                result.Warn($"{asset.Name} follows USD, but costs {ValueText.Dollars(asset.Price)}. To simulate its "
                    + $"price, give it a market, and add {asset.Name} to the lender's oracles and routers.");
            }
            else if (IsLarge(index) && FindQuestion(index, asset, peg) is { } question)
            {
                result.Warn(question);
            }
        }

        foreach (var symbol in _options.Follows.Keys.Where(name => !IsListed(name)).Order(StringComparer.Ordinal))
        {
            result.Factors.Assume(symbol, _options.Follows[symbol], "without effect, as the lender has no such asset");
        }

        return book;
    }

    /// <summary>Returns true if a name needs no quotes, and is not that of an instance of the campaign.</summary>
    private static bool IsValid(string factor) =>
        factor.Length is > 0 and <= MaxNameLength && factor.ToUpperInvariant() is not ("CHAIN" or "LENDING")
        && factor.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.');

    private static bool IsShared(string factor) =>
        factor == SharedVolatile || factor.StartsWith(SharedPrefix, StringComparison.Ordinal);

    private bool IsListed(string symbol) =>
        _tokens.Any(token => token.Symbol.Equals(symbol, StringComparison.OrdinalIgnoreCase));

    private bool IsLarge(int index) => _values[index] > 0 && _values[index] >= MinOwnShare * _values.Sum();

    private bool IsAtPar(int index) => Math.Abs(_book.Assets[index].Price - 1) <= MaxStablecoinDeviation;

    /// <summary>Returns true if a large asset that follows USD is off its peg. A fall does not make it small.</summary>
    private bool HasLeftPar(int index, BookAsset asset) => DollarPeg.IsLost(asset)
        ? _values[index] / asset.Price > MinOwnShare * _values.Sum()
        : asset.Factor == Dollar && _tokens[index].HasDollarSymbol && !IsAtPar(index) && IsLarge(index);

    private PositionBook WithFactors(IEnumerable<string> factors) =>
        _book with { Assets = [.. _book.Assets.Zip(factors, (asset, factor) => asset with { Factor = factor })] };

    /// <summary>Returns a distinct factor for each asset that is not constant. Of namesakes, the one that an earlier
    /// import had, or else the larger, gets no suffix.</summary>
    private string[] NameFactors()
    {
        var names = new string[_tokens.Count];
        var order = Enumerable.Range(0, names.Length)
            .OrderByDescending(index => _options.EarlierFactors.ContainsKey(_tokens[index].Symbol))
            .ThenByDescending(index => _values[index]);
        foreach (var index in order)
        {
            var stem = NameFactor(index);
            var name = stem;
            for (var number = 2; name != Dollar && names.Contains(name); number++)
            {
                name = $"{stem}{number}";
            }

            names[index] = name;
        }

        return names;
    }

    private string NameFactor(int index)
    {
        var name = string.Concat(_tokens[index].Stem.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();
        var hasMajorPrice = _book.Assets[index].Price >= FactorNames.MinMajorPrice;
        var isReserved = name == Dollar || IsShared(name) || !IsValid(name)
            || (FactorNames.IsMajor(name) && !hasMajorPrice);
        return name switch
        {
            _ when _tokens[index].HasDollarSymbol && IsAtPar(index) => Dollar,
            _ when isReserved => IsShared(name) ? "TOKEN" + name : name + "TOKEN",
            "WETH" or "WETHE" when hasMajorPrice => "ETH",
            "WBTC" => "BTC",
            "CBBTC" or "BTCB" or "WBTCE" when hasMajorPrice && !IsListed("WBTC") => "BTC",
            _ => name,
        };
    }

    private (string Factor, string Reason) Choose(int index, string own, IReadOnlyDictionary<string, FactorPeg> pegs)
    {
        if (_given.TryGetValue(index, out var given))
        {
            return (given, "given by --follows");
        }

        var fresh = own == Dollar
            ? (Factor: own, Reason: "constant, because it has the symbol and the price of a known stablecoin")
            : ChooseBySize(index, own, pegs);
        var earlier = _options.EarlierFactors.GetValueOrDefault(_tokens[index].Symbol, fresh.Factor);
        return earlier != fresh.Factor && IsValid(earlier) ? (earlier, "kept from the earlier import") : fresh;
    }

    private (string Factor, string Reason) ChooseBySize(
        int index, string own, IReadOnlyDictionary<string, FactorPeg> pegs)
    {
        var peg = pegs[own];
        var isTarget = peg.Target is null && pegs.Values.Any(other => other.Target == own);
        if (IsLarge(index) || isTarget || FactorNames.IsMajor(own))
        {
            return (own, "its own factor");
        }

        var target = peg.Underlying is { } underlying ? pegs[underlying].Target ?? underlying : peg.Target;
        return (target is null ? SharedVolatile : SharedPrefix + target, $"below 1 % of the book; {peg.Description}");
    }

    /// <summary>Returns a request to choose an asset's factor, or null. It has no figure that changes with each block.
    /// </summary>
    private string? FindQuestion(int index, BookAsset asset, FactorPeg? peg)
    {
        // Only a scheduled refresh writes no campaign.
        var answer = _options.WritesCampaign
            ? $"--follows {asset.Name}={asset.Factor}"
            : $"--option follows={asset.Name}={asset.Factor} in the schedule of 'instance refresh'";
        if (IsShared(asset.Factor) && !_given.ContainsKey(index))
        {
            return $"{asset.Name} has grown to 1 % of the book, but still moves with all assets that follow "
                + $"{asset.Factor}. Confirm or change this with {answer}.";
        }

        return peg is { IsWeak: true } && !_given.ContainsKey(index)
            ? $"{asset.Name} is assumed to be {peg.Description}. Confirm this with {answer}, "
                + "or name the factor that it follows."
            : null;
    }
}
