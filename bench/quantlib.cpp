// The workload of `bench options` in QuantLib, on one thread. Prints a rate per CPU-second and a checksum per task.
// Build: g++ -O3 -march=native -std=c++17 bench/quantlib.cpp -o quantlib -lQuantLib
#include <ql/quantlib.hpp>

#include <cstdint>
#include <cstdio>
#include <ctime>
#include <functional>
#include <vector>

using namespace QuantLib;

struct Listed {
    Option::Type type;
    double price, strike, rate, yield, years, volatility, forward, deviation, discount, value;
};

static double uniform() {
    static uint64_t state = 1;
    state = state * 6364136223846793005ull + 1442695040888963407ull;
    return (double)(state >> 11) / 9007199254740992.0;
}

static void measure(const char* name, double count, const std::function<double()>& work) {
    work();
    const std::clock_t start = std::clock();
    double sum = 0;
    int runs = 0;
    do {
        sum = work();
        runs++;
    } while (std::clock() - start < CLOCKS_PER_SEC);
    std::printf("%s %.4g %.10g\n", name, runs * count * CLOCKS_PER_SEC / (double)(std::clock() - start), sum);
}

int main() {
    std::setvbuf(stdout, nullptr, _IOLBF, 0);
    std::vector<Listed> quotes(4096);
    for (Listed& q : quotes) {
        q.price = 50 + 100 * uniform();
        q.strike = q.price * std::exp(0.8 * (uniform() - 0.5));
        q.rate = 0.1 * uniform();
        q.yield = 0.05 * uniform();
        q.years = 0.02 + 2 * uniform();
        q.volatility = 0.2 + uniform();
        q.type = uniform() < 0.5 ? Option::Call : Option::Put;
        q.forward = q.price * std::exp((q.rate - q.yield) * q.years);
        q.deviation = q.volatility * std::sqrt(q.years);
        q.discount = std::exp(-q.rate * q.years);
        q.value = blackFormula(q.type, q.strike, q.forward, q.deviation);
    }

    // QuantLib is given the forward, standard deviation and discount factor. ScenarioGrid computes them.
    measure("greeks", quotes.size(), [&] {
        double sum = 0;
        for (const Listed& q : quotes) {
            const BlackCalculator b(q.type, q.strike, q.forward, q.deviation, q.discount);
            sum += b.value() + b.delta(q.price) + b.gamma(q.price) + b.vega(q.years) + b.theta(q.price, q.years);
            sum += 1e-300 * (b.rho(q.years) + b.dividendRho(q.years));
        }
        return sum;
    });
    measure("implied", quotes.size(), [&] {
        double sum = 0;
        for (const Listed& q : quotes) {
            try {
                sum += blackFormulaImpliedStdDevLiRS(
                    q.type, q.strike, q.forward, q.value, 1.0, 0.0, Null<Real>(), 1.0, 1e-12, 1000);
            } catch (const std::exception&) {
                // The solver does not converge for every option.
            }
        }
        return sum;
    });
    measure("implied-default", quotes.size(), [&] {
        double sum = 0;
        for (const Listed& q : quotes)
            sum += blackFormulaImpliedStdDev(q.type, q.strike, q.forward, q.value, 1.0, 0.0, Null<Real>(), 1e-12, 1000);
        return sum;
    });

    const Date today(5, July, 2002);
    Settings::instance().evaluationDate() = today;
    const DayCounter days = Actual365Fixed();
    const auto spot = ext::make_shared<SimpleQuote>(100.0);
    const auto heston = ext::make_shared<HestonModel>(ext::make_shared<HestonProcess>(
        Handle<YieldTermStructure>(ext::make_shared<FlatForward>(today, 0.0, days)),
        Handle<YieldTermStructure>(ext::make_shared<FlatForward>(today, 0.0, days)),
        Handle<Quote>(spot), 0.04, 4.0, 0.25, 1.0, -0.5));
    const auto fastest = ext::make_shared<AnalyticHestonEngine>(
        heston, AnalyticHestonEngine::AndersenPiterbarg,
        AnalyticHestonEngine::Integration::discreteTrapezoid(50), 1e-13);
    std::vector<ext::shared_ptr<VanillaOption>> calls;
    for (int k = 0; k < 4096; k++) {
        calls.push_back(ext::make_shared<VanillaOption>(
            ext::make_shared<PlainVanillaPayoff>(Option::Call, 80 + 40 * k / 4096.0),
            ext::make_shared<EuropeanExercise>(today + 365)));
        calls.back()->setPricingEngine(fastest);
    }
    measure("heston", calls.size(), [&] {
        double sum = 0;
        for (const auto& call : calls) {
            call->recalculate();
            sum += call->NPV();
        }
        return sum;
    });

    const auto process = ext::make_shared<BlackScholesMertonProcess>(
        Handle<Quote>(ext::make_shared<SimpleQuote>(100.0)),
        Handle<YieldTermStructure>(ext::make_shared<FlatForward>(today, 0.0, days)),
        Handle<YieldTermStructure>(ext::make_shared<FlatForward>(today, 0.0, days)),
        Handle<BlackVolTermStructure>(ext::make_shared<BlackConstantVol>(today, NullCalendar(), 0.8, days)));
    VanillaOption option(ext::make_shared<PlainVanillaPayoff>(Option::Call, 100.0),
                         ext::make_shared<EuropeanExercise>(today + 252));
    measure("path-steps", 252.0 * 4096, [&] {
        option.setPricingEngine(
            MakeMCEuropeanEngine<PseudoRandom>(process).withSteps(252).withSamples(4096).withSeed(42));
        return option.NPV();
    });
}
