using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;
using Parameters = ScenarioGrid.Models.Attacks.TwapManipulation.Parameters;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <content>Test fixture that connects the attack, the oracle and the venue directly.</content>
public partial class TwapManipulationTests
{
    internal sealed class Scene
    {
        private readonly Harness _attack;
        private readonly Harness _oracle;
        private readonly Harness _venue;

        public Scene(
            Parameters parameters, TwapOracle.Average mean, double fee = 0, double onset = 0, double window = 1800,
            ArbitrageTiming timing = ArbitrageTiming.NextTick, double truncation = Quantity.None,
            double seconds = 12, double refillTime = 0)
        {
            Venue = new(new()
            {
                Liquidity = new(2 * Quote), Fee = new(fee), Turnover = new(0),
                Providers = new() { LiquiditySpeed = new(0) }, ArbitrageTiming = timing,
                RefillTime = new(refillTime),
            });
            Oracle = new(new()
            {
                Mean = mean,
                Cadence = new(12),
                Window = new(window),
                BreakLimit = new(10),
                Record = new() { Truncation = new(truncation) },
            });
            Attack = new(parameters) { Onset = onset };
            _venue = new(Venue, seconds: seconds);
            _oracle = new(Oracle, seconds: seconds);
            _attack = new(Attack, seconds: seconds);
            var exchange = Venue.VenuePorts;
            var record = Oracle.PoolObservations;
            _venue.Set(exchange.MarketPrice, Price).Set(exchange.MarketVolatility, 0.8).Set(exchange.ChainIsUp, 1);
            _oracle.Set(record.ChainIsUp, 1);
            record.VenueSpot.Attach(exchange.Spot);
            record.MarketPrice.Attach(exchange.MarketPrice);
            Attack.OraclePrice.Attach(Oracle.OracleAnswer.Price);
            Attack.OracleWindow.Attach(record.Window);
            Attack.OracleAveraging.Attach(record.Averaging);
            Attack.OracleMoveLimit.Attach(record.MoveLimit);
            Attack.MarketPrice.Attach(exchange.MarketPrice);
            _attack.Connect("target/venue|venues", Venue);
            _venue.Start();
            _oracle.Start();
            _attack.Start();
        }

        public ConstantProductVenue Venue { get; }

        public TwapOracle Oracle { get; }

        public TwapManipulation Attack { get; }

        public void Lend(double cash, double limit, double lenderPrice = 0) => _attack
            .Set(Attack.LenderPorts.Lendable, cash).Set(Attack.LenderPorts.SupplyRoom, 1e15)
            .Set(Attack.LenderPorts.BorrowLimit, limit).Set(Attack.LenderPrice, lenderPrice);

        public void Grant(double loan, double askedByOthers = 0) => _attack.Set(Attack.LenderPorts.Granted, loan)
            .Set(Attack.LenderPorts.TotalRequested, Value(Attack.LoanRequested) + askedByOthers);

        public void SetBudget(double cash) => _attack.Set(Attack.SpotManipulation.Trader.Cash, cash);

        public void Step(int ticks)
        {
            for (var tick = 0; tick < ticks; tick++)
            {
                _oracle.Step();
                _attack.Step();
                _venue.Step();
            }
        }

        /// <summary>Returns the attacker's wealth at the fair price. Open orders count at the amount sent.</summary>
        public double Wealth() =>
            Value(Attack.SpotManipulation.Trader.Cash) + Value(Attack.SpotManipulation.Trader.Purchases.Open)
            + Price * (Value(Attack.Pledge) + Value(Attack.SpotManipulation.Trader.Inventory)
                + Value(Attack.SpotManipulation.Trader.Sales.Open));
    }
}
