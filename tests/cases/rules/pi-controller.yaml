# RAI's controller with a leaky integral, stepped hourly in a separate calculation, ends at a redemption price of
# 3.130867 USD after a rise of 2 % in the market price.
version: 1
campaign: pi-controller
paths: 8
scenario:
  horizon: 14d
  tick: 1h
  instances:
    rai: {kind: gbm-market, spot: 3.14 USD, volatility: 0 %/yr}
    pi:
      kind: rule
      every: 1h
      kp: 5e-7 /s
      ki: -1e-7 /s
      period: 3h
      halfLife: 7d
      measures: {target: final}
      start: {target: 3.14 USD, error: 0 USD, integral: 0 USD * 0 s, rate: 0 /h, timer: 0 s}
      step:
        due: timer + dt >= period
        newError: target - rai.price
        integral: integral * pow(0.5, dt / halfLife) + (error + newError) / 2 * dt
        error: newError
        rate: if(due, (kp * error + ki / period * integral) / 1 USD, rate)
        timer: if(due, 0, timer + dt)
        target: target * exp(rate * dt)
  stress:
    - {at: 1d, shock: price-jump, market: rai, size: +2 %, fall: 0s}
objectives:
  target: {report: pi.target.mean}
