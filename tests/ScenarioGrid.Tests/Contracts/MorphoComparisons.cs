using static System.FormattableString;
using Amounts = System.Collections.Generic.Dictionary<string, double>;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>Compares both forms of cdp-lending with the recording of Morpho Blue.</summary>
internal static class MorphoComparisons
{
    private const string Rules = "morpho-blue";

    private static readonly MorphoRecording Recording = Recordings.Read<MorphoRecording>(Rules);

    public static void CompareLiquidations(Comparison comparison)
    {
        foreach (var item in Recording.Liquidations)
        {
            var book = CreateBook(item, borrowRate: 0);
            foreach (var form in book.Forms)
            {
                var lender = new SteppedLender(book, form, ticks: 1).SetPrices(GetPrices(item.Price)).Step();
                var answer = item.Answer;
                comparison.Add(item, $"{form}: repaid", answer.Repaid, lender.Repaid);
                comparison.Add(item, $"{form}: received", answer.Received, lender.Received);
                var equity = Math.Max(item.Collateral * item.Price - item.Debt, 0);
                var penalty = Math.Min(answer.Received - answer.Repaid, equity);
                comparison.Add(item, $"{form}: penalty", penalty, lender["bonusPaid"], scale: item.Debt);
                comparison.Add(item, $"{form}: bad debt", answer.BadDebt, lender["badDebtRealised"], scale: item.Debt);
                comparison.Add(item, $"{form}: depositors' loss", answer.DepositLoss, lender["haircut"], scale: 1);
            }
        }
    }

    public static void CompareInterest(Comparison comparison)
    {
        foreach (var item in Recording.Rates)
        {
            var book = CreateBook(item, item.BorrowRate);
            foreach (var (seconds, growth) in item.Seconds.Zip(item.Answer.Growth))
            {
                foreach (var form in book.Forms)
                {
                    var interest = new SteppedLender(book, form, ticks: 2).Step(seconds)["debt"] - item.Debt;
                    comparison.Add(item, Invariant($"{form}: interest in {seconds} s"), growth * item.Debt, interest);
                }
            }
        }
    }

    public static void CompareSilentFeeds(Comparison comparison)
    {
        foreach (var item in Recording.SilentFeeds)
        {
            var book = CreateBook(item, borrowRate: 0);
            foreach (var form in book.Forms)
            {
                var lender = new SteppedLender(book, form, ticks: 10, SteppedLender.GetProbeKeys(book, form));
                lender.SetPriceAge(item.Elapsed).Step(item.Elapsed);
                comparison.Add(item, $"{form}", item.Answer, lender.Probe(GetPrices(item.Price)));
            }
        }
    }

    private static Amounts GetPrices(double price) => new() { ["WETH"] = price };

    /// <summary>Returns a book whose file has a bonus of 0, so that the rules must derive it from the LLTV.</summary>
    private static RecordedBook CreateBook(MorphoPosition position, double borrowRate)
    {
        var settings = new MarketSettings(
            ProtocolFee: 0, ReserveFactor: 0, OptimalUtilisation: 0.9, borrowRate, Slope1: 0, Slope2: 0);
        var collateral = new RecordedReserve("WETH", Recording.InitialPrice, position.Lltv, position.Lltv, Bonus: 0);
        var market = new RecordedMarket(settings, [collateral, new RecordedReserve("USDC", 1, 0, 0, 0)], []);
        var account = new RecordedAccount(
            EMode: 0, new() { ["WETH"] = position.Collateral }, new() { ["USDC"] = position.Debt });
        return new RecordedBook(Rules, market, [account]) { Deposits = new() { ["USDC"] = position.Deposits } };
    }
}
