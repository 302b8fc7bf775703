using ScenarioGrid.Tests.Models.Lending;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>Compares both forms of cdp-lending with the recording of one version of Aave.</summary>
/// <param name="rules">The name of the rule set.</param>
/// <param name="recordingName">The name of the recording.</param>
internal sealed class AaveComparisons(string rules, string recordingName)
{
    private const double Hour = 3600;

    private readonly AaveRecording _recording = Recordings.Read<AaveRecording>(recordingName);
    private readonly Dictionary<AaveLiquidation, Dictionary<LenderForm, SteppedLender>> _liquidated = [];

    /// <summary>Compares the health factors of the accounts with one collateral, or of those with several.</summary>
    public void CompareHealth(Comparison comparison, bool hasSeveral)
    {
        var cases = _recording.Liquidations.Where(item => (item.Account.Collateral.Count > 1) == hasSeveral);
        foreach (var item in cases)
        {
            var book = Liquidate(item)[LenderForm.SeveralAssets].Positions;
            double[] prices = [.. book.Assets.Select(asset => item.Prices.GetValueOrDefault(asset.Name, asset.Price))];
            var borrower = book.Accounts.Select(account => book.Evaluate(account, prices)).Single(v => v.Debt > 0);
            comparison.Add(item, "health factor", item.Answer.Health, borrower.HealthFactor);
        }
    }

    public void CompareLiquidations(Comparison comparison, string group)
    {
        foreach (var item in _recording.Liquidations.Where(candidate => candidate.Group == group))
        {
            var answer = item.Answer;
            var debt = _recording.Reserves.Sum(r => r.Price * item.Account.Debt.GetValueOrDefault(r.Symbol));
            var equity = _recording.Reserves.Sum(r => item.Prices.GetValueOrDefault(r.Symbol, r.Price)
                * (item.Account.Collateral.GetValueOrDefault(r.Symbol)
                    - item.Account.Debt.GetValueOrDefault(r.Symbol)));
            var penalty = Math.Min(answer.Received + answer.Fee - answer.Repaid, Math.Max(equity, 0));
            foreach (var (form, lender) in Liquidate(item))
            {
                comparison.Add(item, $"{form}: repaid", answer.Repaid, lender.Repaid);
                comparison.Add(item, $"{form}: received", answer.Received, lender.Received);
                comparison.Add(item, $"{form}: penalty with the protocol's fee", penalty, lender["bonusPaid"]);
                comparison.Add(item, $"{form}: written off", answer.WrittenOff, lender["badDebtRealised"], scale: debt);
                comparison.Add(item, $"{form}: bad debt", answer.BadDebt, lender["badDebt"], scale: debt);
            }
        }
    }

    public void CompareRates(Comparison comparison)
    {
        foreach (var item in _recording.Rates)
        {
            foreach (var form in Enum.GetValues<LenderForm>())
            {
                var lender = new SteppedLender(CreateBook(item.Deposits, item.Account), form, ticks: 2).Step();
                comparison.Add(item, $"{form}: borrow rate", item.Answer.BorrowRate, lender["borrowRate"]);
                comparison.Add(item, $"{form}: supply rate", item.Answer.SupplyRate, lender["supplyRate"]);
            }
        }
    }

    /// <summary>Compares the interest of one tick, for each recorded period that is selected.</summary>
    public void CompareInterest(Comparison comparison, Func<double, bool> includesSeconds)
    {
        foreach (var item in _recording.Rates)
        {
            var book = CreateBook(item.Deposits, item.Account);
            foreach (var (seconds, growth) in item.Seconds.Zip(item.Answer.Growth).Where(p => includesSeconds(p.First)))
            {
                foreach (var form in book.Forms)
                {
                    var debt = item.Account.Debt[book.Debt];
                    var interest = new SteppedLender(book, form, ticks: 2).Step(seconds)["debt"] - debt;

                    // The interest of one block is so small that the last bit of the debt matters.
                    var lastBit = Math.BitIncrement(debt) - debt;
                    var quantity = Invariant($"{form}: interest in {seconds} s");
                    comparison.Add(item, quantity, growth * debt, interest, rounding: lastBit);
                }
            }
        }
    }

    public void CompareLosses(Comparison comparison)
    {
        foreach (var item in _recording.Losses)
        {
            var book = CreateBook(item.Deposits, item.Account, item.SafeAccount);
            foreach (var form in book.Forms)
            {
                var lender = new SteppedLender(book, form, ticks: 3).SetPrices(item.Prices).Step();
                comparison.Add(item, $"{form}: bad debt", item.Answer.BadDebt, lender["badDebtRealised"]);

                lender.Step(item.Seconds);
                comparison.Add(item, $"{form}: borrow rate", item.Answer.BorrowRate, lender["borrowRate"]);
                comparison.Add(item, $"{form}: supply rate", item.Answer.SupplyRate, lender["supplyRate"]);
                comparison.Add(item, $"{form}: later bad debt", item.Answer.LaterBadDebt, lender["badDebtRealised"]);
            }
        }
    }

    public void CompareInterruptions(Comparison comparison, params string[] events)
    {
        foreach (var item in _recording.Interruptions.Where(candidate => events.Contains(candidate.Event)))
        {
            var book = CreateBook(item.Account);
            List<string> keys = [Invariant($"sentinelGrace: {item.SentinelGrace}s")];
            if (item.PauseGrace > 0)
            {
                keys.Add(Invariant($"pauseGrace: {item.PauseGrace}s"));
            }

            foreach (var form in book.Forms)
            {
                var lender = new SteppedLender(book, form, 10, keys.Concat(SteppedLender.GetProbeKeys(book, form)));
                Interrupt(lender, item);
                comparison.Add(item, $"{form}", item.Answer, lender.Probe(item.Prices));
            }
        }
    }

    /// <summary>Returns each form of the lender after the tick of a liquidation. Each case runs only once.</summary>
    private Dictionary<LenderForm, SteppedLender> Liquidate(AaveLiquidation item)
    {
        if (!_liquidated.TryGetValue(item, out var lenders))
        {
            var book = CreateBook(item.Account) with { Cash = item.Cash ?? [] };
            string[] keys = item.Strategy is null ? [] : [$"keeperStrategy: {item.Strategy}"];
            lenders = book.Forms.ToDictionary(
                form => form, form => new SteppedLender(book, form, ticks: 1, keys).SetPrices(item.Prices).Step());
            _liquidated.Add(item, lenders);
        }

        return lenders;
    }

    private static void Interrupt(SteppedLender lender, AaveInterruption item)
    {
        switch (item.Event)
        {
            case "silent feed":
                lender.SetPriceAge(item.Elapsed).Step(item.Elapsed);
                break;
            case "chain outage":
                lender.SetInput("chain.isUp", 0).Step(Hour).SetInput("chain.isUp", 1).Step(item.Elapsed);
                break;
            case "pause" when item.Elapsed == 0:
                lender.Set("halted", 1).Step(Hour);
                break;
            case "pause":
                lender.Set("halted", 1).Step(Hour).Set("halted", 0).Step(item.Elapsed);
                break;
            default:
                throw new InvalidDataException($"The recording has the unknown event '{item.Event}'.");
        }
    }

    /// <summary>Returns a book with deposits of ten times each debt, as in the recorder.</summary>
    private RecordedBook CreateBook(RecordedAccount account) => new(rules, _recording, [account])
    {
        Deposits = account.Debt.ToDictionary(debt => debt.Key, debt => 10 * debt.Value),
    };

    private RecordedBook CreateBook(double deposits, params RecordedAccount[] accounts) =>
        new(rules, _recording, accounts) { Deposits = new() { ["USDC"] = deposits } };
}
